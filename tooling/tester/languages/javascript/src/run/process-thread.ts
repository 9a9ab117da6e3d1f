/**
 * The entry point of a thread that runs one process, so that the process can block on stdin. Forwards system
 * calls to `threaded-process.ts`.
 */
import { setImmediate } from "node:timers";
import { workerData } from "node:worker_threads";
import { DiskError, MemoryDisk } from "@gossip-glomers/host/simulation/memory-disk";
import { ProcessFiles } from "@gossip-glomers/host/simulation/process-files";
import { RunAborted } from "@gossip-glomers/host/simulation/simulated-process";
import {
  assertFunction,
  ClockReadings,
  Random,
  type Scheduled,
  type WallClock,
} from "@gossip-glomers/simulator/host";
import type { Nanoseconds, SourceLocation, TimerOrigin } from "@gossip-glomers/trace";
import { loadJavaScript } from "./javascript-process.ts";
import { LockstepChannel } from "./lockstep-channel.ts";
import type { ProcessSystem } from "./process-system.ts";
import type { Command, SystemCall, ThreadData, ThreadMessage } from "./threaded-process.ts";

/** Takes turns until the simulator terminates this thread. */
async function runProcessThread(data: ThreadData): Promise<void> {
  const channel = new LockstepChannel<ThreadMessage, Command>(data.channel);
  const system = new RemoteSystem(data, channel);
  // Creating the process makes system calls, so it has to wait for the first turn.
  const start = channel.receive();
  const { createProcess } = await loadJavaScript(data.program);
  const omitsSourceLines = false;
  const simulated = createProcess(system, omitsSourceLines);

  // Each turn is a callback of the event loop, so that the program's ticks and microtasks follow in Node's order.
  function takeTurn(command: Command): void {
    if (command.kind === "start") simulated.start();
    if (command.kind === "input") simulated.input(command.chunk);
    if (command.kind === "timer") system.fireTimer(command.id);
    setImmediate(() => takeTurn(system.endTurn("idle")));
  }
  takeTurn(start);
}

class RemoteSystem implements ProcessSystem {
  readonly node: string;
  readonly random: Random;
  readonly files: ProcessFiles;
  readonly #channel: LockstepChannel<ThreadMessage, Command>;
  readonly #timers = new Map<number, () => void>();
  /**
   * The simulator's clocks stand still during a turn, so we ask for each once per turn, and compute further
   * readings here. A switch of threads for every reading would make a short loop on the clock take many seconds.
   */
  readonly #readings = new ClockReadings({ now: () => 0 });
  #hasReadInTurn = false;
  #wallClock: WallClock | undefined;
  #lastTimerId = 0;
  #hasReadWallClock = false;

  constructor({ node, seed }: ThreadData, channel: LockstepChannel<ThreadMessage, Command>) {
    this.node = node;
    this.random = Random.fromSeed(seed);
    this.#channel = channel;
    // Forward file calls to the simulator's thread, because the disk must outlive this thread. The proxy
    // target only supplies the type.
    this.files = new Proxy(new ProcessFiles(new MemoryDisk(() => 0)), {
      get:
        (_, method) =>
        (...args: unknown[]) =>
          method === "install" || method === "readOnly"
            ? this.#runFileAction(method, args[0])
            : this.#call({ kind: "files", method: String(method), args }),
    });
  }

  /** A function cannot be sent to another thread, so it runs here while the simulator waits in `method`. */
  #runFileAction(method: "install" | "readOnly", action: unknown): unknown {
    assertFunction("action", action);
    this.#call({ kind: "startFileAction", method });
    try {
      return action();
    } finally {
      this.#call({ kind: "endFileAction" });
    }
  }

  now(): Nanoseconds {
    return Number(this.#call({ kind: "now" }));
  }

  readClock(): Nanoseconds {
    if (this.#hasReadInTurn) return this.#readings.read();
    this.#hasReadInTurn = true;
    this.#readings.note(Number(this.#call({ kind: "readClock" })));
    return this.#readings.peek();
  }

  getWallClock(): WallClock {
    const clock: WallClock = this.#wallClock ?? Object(this.#call({ kind: "getWallClock" }));
    this.#wallClock = clock;
    return clock;
  }

  /** Notifies the simulator of only the first wall-clock read, to avoid needless thread switches. */
  noteWallReading(): void {
    if (!this.#hasReadWallClock) this.#call({ kind: "noteWallReading" });
    this.#hasReadWallClock = true;
  }

  setTimer(delay: Nanoseconds, callback: () => void): Scheduled {
    const id = ++this.#lastTimerId;
    this.#timers.set(id, callback);
    this.#call({ kind: "setTimer", id, delay });
    return {
      cancel: () => {
        if (this.#timers.delete(id)) this.#call({ kind: "cancelTimer", id });
      },
    };
  }

  fireTimer(id: number): void {
    const callback = this.#timers.get(id);
    this.#timers.delete(id);
    callback?.();
  }

  waitForInput(): string {
    const command = this.endTurn("blocked");
    return command.kind === "input" ? command.chunk.text : "";
  }

  writeStdout(text: string, source?: SourceLocation): void {
    this.#call({ kind: "writeStdout", text, source });
  }

  writeStderr(text: string): void {
    this.#call({ kind: "writeStderr", text });
  }

  exit(code: number, timer?: TimerOrigin): void {
    this.#call({ kind: "exit", code, timer });
  }

  reportUnsupported(action: string, advice: string): void {
    this.#call({ kind: "reportUnsupported", action, advice });
  }

  abortRun(problem: string): never {
    this.#call({ kind: "abortRun", text: problem });
    throw new RunAborted(problem);
  }

  abortUnsupported(problem: string, advice: string): never {
    this.#call({ kind: "abortUnsupported", problem, advice });
    throw new RunAborted(problem);
  }

  /** Blocks until the next turn, and returns its command. */
  endTurn(kind: "idle" | "blocked"): Command {
    this.#hasReadInTurn = false;
    this.#wallClock = undefined;
    return this.#exchange({ kind });
  }

  #exchange(call: SystemCall): Command {
    return this.#channel.exchange({ call, reading: this.#readings.peek() });
  }

  #call(call: SystemCall): unknown {
    const result = this.#exchange(call);
    const args = call.kind === "files" ? call.args : [];
    if (result.kind === "disk-error")
      throw new DiskError(
        result.code,
        args.find((arg) => typeof arg === "string"),
      );
    if (result.kind !== "return") return undefined;
    for (const [index, arg] of args.entries()) {
      const filled = result.args[index];
      if (arg instanceof Uint8Array && filled instanceof Uint8Array) arg.set(filled);
    }
    return result.value;
  }
}

await runProcessThread(workerData);
