/**
 * Runs a program that blocks on stdin, as with `fs.readSync(0, …)`.
 *
 * JavaScript cannot suspend a synchronous call, so such a process gets a thread of its own, in lockstep with the
 * simulator's. This is the simulator's side: it gives the thread a turn, and serves its system calls until the
 * program waits again. `process-thread.ts` is the other side.
 */
import { Worker } from "node:worker_threads";
import { DiskError } from "@gossip-glomers/host/simulation/memory-disk";
import type {
  Chunk,
  SimulatedProcess,
  SimulatedSystem,
} from "@gossip-glomers/host/simulation/simulated-process";
import type { Scheduled } from "@gossip-glomers/simulator/host";
import type { Nanoseconds, SourceLocation, TimerOrigin } from "@gossip-glomers/trace";
import { type ChannelEnd, createChannelEnds, LockstepChannel } from "./lockstep-channel.ts";
import type { JavaScriptProgram } from "./program.ts";

export interface ThreadData extends Pick<SimulatedSystem, "node"> {
  readonly program: JavaScriptProgram;
  readonly seed: number;
  readonly channel: ChannelEnd;
}

/** From the simulator to the process. */
export type Command =
  | { readonly kind: "start" }
  | { readonly kind: "input"; readonly chunk: Chunk }
  | { readonly kind: "timer"; readonly id: number }
  /**
   * The result of a system call. The arguments are sent back too, because a read fills its buffer argument.
   */
  | { readonly kind: "return"; readonly value: unknown; readonly args: readonly unknown[] }
  | { readonly kind: "disk-error"; readonly code: DiskError["code"] };

/** From the process to the simulator. */
export type SystemCall =
  | { readonly kind: "idle" | "blocked" | "endFileAction" }
  | { readonly kind: "now" | "readClock" | "getWallClock" | "noteWallReading" }
  | { readonly kind: "setTimer"; readonly id: number; readonly delay: Nanoseconds }
  | { readonly kind: "cancelTimer"; readonly id: number }
  | { readonly kind: "writeStdout"; readonly text: string; readonly source: SourceLocation | undefined }
  | { readonly kind: "writeStderr" | "abortRun"; readonly text: string }
  | { readonly kind: "abortUnsupported"; readonly problem: string; readonly advice: string }
  | { readonly kind: "reportUnsupported"; readonly action: string; readonly advice: string }
  | { readonly kind: "exit"; readonly code: number; readonly timer: TimerOrigin | undefined }
  | { readonly kind: "startFileAction"; readonly method: "install" | "readOnly" }
  | { readonly kind: "files"; readonly method: string; readonly args: readonly unknown[] };

export interface ThreadMessage {
  readonly call: SystemCall;
  /** The latest clock reading that the program has seen. */
  readonly reading: Nanoseconds;
}

export class ThreadedProcess implements SimulatedProcess {
  readonly #system: SimulatedSystem;
  readonly #channel: LockstepChannel<Command, ThreadMessage>;
  readonly #thread: Worker;
  readonly #timers = new Map<number, Scheduled>();
  /** The timers that became due while the program was blocked. As in Node, they wait for its event loop. */
  readonly #dueTimers: Command[] = [];
  #isBlocked = false;

  /** @param threadUrl - the bundled `process-thread.ts` */
  constructor(system: SimulatedSystem, program: JavaScriptProgram, threadUrl: URL) {
    const [ownEnd, channel] = createChannelEnds();
    const { node, random } = system;
    const workerData: ThreadData = { node, program, channel, seed: random.integer(2 ** 32) };
    this.#system = system;
    this.#channel = new LockstepChannel(ownEnd);
    this.#thread = new Worker(threadUrl, { workerData, transferList: [channel.port] });
    // Ignore the event. If the worker dies, this thread stays blocked, and the step timeout reports the
    // failure.
    this.#thread.on("error", () => {});
  }

  start(): void {
    this.#takeTurn({ kind: "start" });
  }

  input(chunk: Chunk): void {
    this.#takeTurn({ kind: "input", chunk });
  }

  dispose(): void {
    this.#channel.close();
    void this.#thread.terminate();
  }

  #takeTurn(command: Command): void {
    if (this.#isBlocked && command.kind === "timer") {
      this.#dueTimers.push(command);
      return;
    }
    let call = this.#exchange(command);
    while (call.kind !== "idle" && call.kind !== "blocked") call = this.#exchange(this.#serve(call));
    this.#isBlocked = call.kind === "blocked";
    if (this.#isBlocked) return;
    for (const timer of this.#dueTimers.splice(0)) this.#system.setTimer(0, () => this.#takeTurn(timer));
  }

  #exchange(command: Command): SystemCall {
    const { call, reading } = this.#channel.exchange(command);
    this.#system.noteReading(reading);
    return call;
  }

  #serve(call: SystemCall): Command {
    try {
      return { kind: "return", value: this.#perform(call), args: call.kind === "files" ? call.args : [] };
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      return { kind: "disk-error", code: error.code };
    }
  }

  #perform(call: SystemCall): unknown {
    const system = this.#system;
    switch (call.kind) {
      case "now":
      case "readClock":
      case "getWallClock":
      case "noteWallReading":
        return system[call.kind]();
      case "setTimer":
        return this.#setTimer(call.id, call.delay);
      case "cancelTimer":
        this.#timers.get(call.id)?.cancel();
        return this.#timers.delete(call.id);
      case "writeStdout":
        return system.writeStdout(call.text, call.source);
      case "writeStderr":
      case "abortRun":
        return system[call.kind](call.text);
      case "abortUnsupported":
        return system.abortUnsupported(call.problem, call.advice);
      case "reportUnsupported":
        return system.reportUnsupported(call.action, call.advice);
      case "exit":
        return system.exit(call.code, call.timer);
      case "files":
        return Reflect.apply(Reflect.get(system.files, call.method), system.files, call.args);
      case "startFileAction":
        return system.files[call.method](() => this.#serveFileAction());
      default:
        return undefined;
    }
  }

  #serveFileAction(): void {
    let call = this.#exchange({ kind: "return", value: undefined, args: [] });
    while (call.kind !== "endFileAction") call = this.#exchange(this.#serve(call));
  }

  #setTimer(id: number, delay: Nanoseconds): void {
    const fire = (): void => {
      this.#timers.delete(id);
      this.#takeTurn({ kind: "timer", id });
    };
    this.#timers.set(id, this.#system.setTimer(delay, fire));
  }
}
