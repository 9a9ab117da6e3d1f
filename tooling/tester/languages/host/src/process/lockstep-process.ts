/**
 * Runs a node as a real process that takes turns with the simulator: while one runs, the other is blocked. A
 * runner inside the process supplies time, randomness and the standard streams, so the seed determines the
 * run.
 *
 * Nothing here knows the program's language. `protocol.ts` says what a runner must do.
 */
import { StringDecoder } from "node:string_decoder";
import { type Scheduled, toWallTime } from "@gossip-glomers/simulator/host";
import type { Nanoseconds } from "@gossip-glomers/trace";
import { toUserPath } from "../files/read-sources.ts";
import type { Chunk, SimulatedProcess, SimulatedSystem } from "../simulation/simulated-process.ts";
import { type Channel, interruptSlowProcess, ProcessLost } from "./channel.ts";
import { ServerFailed } from "./fork-server.ts";
import type { ProcessInstrumentation } from "./instrumentation.ts";
import { type Effect, ProtocolError, type Reply, readNumber, readString } from "./protocol.ts";
import type { SharedCore } from "./shared-core.ts";

/**
 * A placeholder path that does not exist on disk. A node that accesses it must run in real time. The path is
 * constant, so traces stay reproducible even if a node logs it.
 */
export const DATA_DIRECTORY = "/glomers-data";

const BIN_ADVICE = "Run the program in real time, with --bin.";

const MAX_PRINTED_FRAMES = 10;

const NO_INPUT: Chunk = { text: "", messages: [] };

export interface ProcessOptions {
  /** @throws {ServerFailed} */
  readonly fork: () => Channel;
  readonly instrumentation: ProcessInstrumentation;
  /** The user's working directory. Source locations are relative to it. */
  readonly directory: string;
  /** Shared by all nodes in a run. */
  readonly core: SharedCore;
}

export class LockstepProcess implements SimulatedProcess {
  readonly #system: SimulatedSystem;
  readonly #options: ProcessOptions;
  readonly #stdout = new StringDecoder();
  readonly #stderr = new StringDecoder();
  #channel: Channel | null = null;
  #timer: { readonly at: Nanoseconds; readonly scheduled: Scheduled } | null = null;

  constructor(system: SimulatedSystem, options: ProcessOptions) {
    this.#system = system;
    this.#options = options;
  }

  start(): void {
    this.input(NO_INPUT);
  }

  input(chunk: Chunk): void {
    const system = this.#system;
    this.#options.core.noteTurn();
    const pause = this.#options.instrumentation.beginTurn(chunk);
    const now = system.readClock();
    const [wallMs, wallNs] = toWallTime(system.getWallClock(), now);
    const head = `turn ${now} ${wallMs} ${Math.round(wallNs)} ${pause?.steps ?? -1} ${pause?.pauseMs ?? 0}`;
    const { clock, wakeAt } = this.#request(head, chunk.text);
    system.noteReading(clock);
    if (wakeAt !== (this.#timer?.at ?? null)) this.#setTimer(wakeAt, Math.max(now, clock));
  }

  inspect(): void {
    if (this.#channel?.isOpen === true) this.#request(`inspect ${Math.ceil(this.#system.now())}`, "");
  }

  dispose(): void {
    this.#timer?.scheduled.cancel();
    this.#options.core.unpin();
    this.#channel?.close();
  }

  #setTimer(at: Nanoseconds | null, latestReading: Nanoseconds): void {
    this.#timer?.scheduled.cancel();
    this.#timer = null;
    if (at === null) return;
    const scheduled = this.#system.setTimer(Math.max(1, at - latestReading), () => {
      this.#timer = null;
      this.input(NO_INPUT);
    });
    this.#timer = { at, scheduled };
  }

  /** Applies all effects of a request, and returns its last reply. */
  #request(head: string, text: string): Reply {
    try {
      this.#channel ??= this.#fork();
      let reply = this.#channel.exchange(head, text);
      for (;;) {
        const answer = this.#applyAll(reply.effects);
        if (answer === null) return reply;
        reply = this.#channel.exchange("answer", answer);
      }
    } catch (error) {
      return this.#abortFor(error);
    }
  }

  #fork(): Channel {
    const channel = this.#options.fork();
    this.#options.core.addNode(channel);
    return channel;
  }

  /** Applies the effects. Returns the answer that the process is waiting for, or null if it needs none. */
  #applyAll(effects: readonly Effect[]): Uint8Array | string | null {
    for (const effect of effects) {
      if (effect[0] === "ask") return this.#options.instrumentation.answer(effect);
      if (effect[0] === "more") return "";
      this.#apply(effect);
    }
    return null;
  }

  #apply(effect: Effect): void {
    const system = this.#system;
    const { instrumentation } = this.#options;
    switch (effect[0]) {
      case "out":
        system.writeStdout(decode(readString(effect, 1), this.#stdout), instrumentation.locate(effect));
        break;
      case "err":
        system.writeStderr(decode(readString(effect, 1), this.#stderr));
        break;
      case "exit":
        // As on Unix, only the lowest byte of the code survives.
        system.exit(readNumber(effect, 1) & 0xff);
        break;
      case "signal":
        system.exit(readString(effect, 1));
        break;
      case "wall":
        system.noteWallReading();
        break;
      case "unsupported":
        this.#abortForUnsupported(readString(effect, 1) + this.#describePlace(effect));
        break;
      case "divergence":
        system.reportUnsupported(readString(effect, 1) + this.#describePlace(effect), BIN_ADVICE);
        break;
      default:
        instrumentation.apply(effect);
    }
  }

  /**
   * Aborts the run as unsupported. The failure may be in our runner, so only a real-time run can show whether
   * the node is at fault.
   */
  #abortFor(error: unknown): never {
    if (error instanceof ServerFailed || error instanceof ProtocolError)
      return this.#system.abortUnsupported(`cannot run in virtual time: ${error.message}.`, BIN_ADVICE);
    if (!(error instanceof ProcessLost)) throw error;
    if (error.state === "ended")
      return this.#system.abortUnsupported("was killed, or has crashed in native code.", BIN_ADVICE);
    for (const effect of error.lastWords) if (effect[0] === "err") this.#apply(effect);
    const frame = error.lastWords.find(isFrame);
    return this.#abortForUnsupported(
      `waits in native code${frame === undefined ? "" : this.#describePlace(frame)}`,
    );
  }

  #abortForUnsupported(action: string): never {
    return this.#system.abortUnsupported(`${action}, which cannot work in virtual time.`, BIN_ADVICE);
  }

  #describePlace(effect: Effect): string {
    const { instrumentation, directory } = this.#options;
    if (effect[2] === undefined) return "";
    if (instrumentation.locateCall === undefined) return ` at ${describeLine(effect, directory)}`;
    const source = instrumentation.locateCall(effect);
    return source === undefined ? "" : ` at ${source.file}:${source.line}`;
  }
}

/**
 * Formats the stack of the process that is blocking this thread, innermost frame first. This terminates the
 * process.
 */
export function describeProcessStack(directory: string): readonly string[] {
  const frames = interruptSlowProcess().filter(isFrame).slice(0, MAX_PRINTED_FRAMES);
  return frames.map((frame) => `${readString(frame, 1)} (${describeLine(frame, directory)})`);
}

function isFrame(effect: Effect): boolean {
  return effect[0] === "frame";
}

function describeLine(effect: Effect, directory: string): string {
  return `${toUserPath(readString(effect, 2), directory)}:${readNumber(effect, 3)}`;
}

/** @param bytes - a Latin-1 string, one character per byte */
function decode(bytes: string, stream: StringDecoder): string {
  return stream.write(Buffer.from(bytes, "latin1"));
}
