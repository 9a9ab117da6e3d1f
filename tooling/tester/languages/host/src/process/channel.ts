/**
 * The simulator's connection to one process. We use FIFOs, because the pipes from `spawn` cannot be read
 * synchronously.
 *
 * A blocking read cannot time out. So the keeper writes periodic *ticks* to the reply pipe (see `keeper.ts`),
 * and we measure waits by counting them.
 */
import { closeSync, writeSync } from "node:fs";
import { readCpuMs } from "../thread-timer.ts";
import { type Keeper, TICKS_PER_SECOND } from "./keeper.ts";
import { untrackMemory } from "./memory.ts";
import { readProcessState } from "./process-state.ts";
import { type Effect, parseReply, type Reply } from "./protocol.ts";

/** A process that sleeps this long during a request is assumed to be blocked outside the simulator. */
const MAX_ASLEEP_TICKS = 2 * TICKS_PER_SECOND;

/** Allows one more read after a process ends, in case it replied just before exiting. */
const MAX_ENDED_TICKS = 2;

/** How long an interrupted process gets to report its final effects. */
const LAST_WORDS_TICKS = 2 * TICKS_PER_SECOND;

/**
 * Thrown when a process will never reply. All other processes of the same `Keeper` are killed too, because
 * their shared pipe may hold a partial reply.
 */
export class ProcessLost extends Error {
  override readonly name: string = "ProcessLost";
  readonly state: "unresponsive" | "ended";
  /** The effects that the process reported when it was interrupted, such as its stack frames. */
  readonly lastWords: readonly Effect[];

  constructor(state: "unresponsive" | "ended", lastWords: readonly Effect[] = []) {
    super(state === "ended" ? "the process has ended" : "the process does not reply");
    this.state = state;
    this.lastWords = lastWords;
  }
}

/** The channel on which this thread has waited for more than a tick. */
let slowChannel: Channel | null = null;
let slowPidSlot: Int32Array = new Int32Array(1);

/**
 * Publishes in `slot[0]` the PID of a slow process that is blocking this thread, so that a watchdog can
 * measure it.
 */
export function publishSlowProcess(slot: Int32Array): void {
  slowPidSlot = slot;
}

/** Interrupts the slow process that is blocking this thread, if any, and returns its final effects. */
export function interruptSlowProcess(): readonly Effect[] {
  return slowChannel?.interrupt() ?? [];
}

export class Channel {
  readonly pid: number;
  readonly #keeper: Keeper;
  readonly #requestFd: number;
  #placeholderFd: number | null;
  #isClosed = false;

  /** @param placeholderFd - holds the request FIFO open for reading until the process opens it */
  constructor(keeper: Keeper, pid: number, requestFd: number, placeholderFd: number | null = null) {
    this.#keeper = keeper;
    this.pid = pid;
    this.#requestFd = requestFd;
    this.#placeholderFd = placeholderFd;
  }

  get isOpen(): boolean {
    return !this.#isClosed && !this.#keeper.isClosed;
  }

  /**
   * Sends a request, and blocks until the reply arrives.
   * @param maxCpuMs - the total CPU time after which the process counts as unresponsive
   * @throws {ProcessLost | ProtocolError}
   */
  exchange(head: string, payload: string | Uint8Array = "", maxCpuMs = Number.POSITIVE_INFINITY): Reply {
    try {
      this.#send(head, payload);
      const reply = parseReply(this.#receive(maxCpuMs));
      this.#closePlaceholder();
      return reply;
    } catch (error) {
      this.#keeper.close();
      throw error;
    } finally {
      if (slowChannel === this) this.#markAsSlow(false);
    }
  }

  /** Interrupts a process mid-turn. It reports its effects and stack trace, and then exits. */
  interrupt(): readonly Effect[] {
    try {
      process.kill(this.pid, "SIGURG");
      let line = "";
      for (let ticks = 0; ticks < LAST_WORDS_TICKS;) {
        const piece = this.#keeper.read();
        if (piece === "") ticks += 1;
        line += piece;
        if (piece.endsWith("\n")) return parseReply(line).effects;
      }
    } catch {
      // Best effort: the final effects only add detail to a report.
    }
    return [];
  }

  /** Closes the request pipe, which makes the process exit. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    untrackMemory(this.pid);
    closeSync(this.#requestFd);
    this.#closePlaceholder();
  }

  #send(head: string, payload: string | Uint8Array): void {
    if (!this.isOpen) throw new ProcessLost("ended");
    const line = `${head} ${Buffer.byteLength(payload)}\n`;
    const bytes =
      typeof payload === "string" ? Buffer.from(line + payload) : Buffer.concat([Buffer.from(line), payload]);
    try {
      for (let sent = 0; sent < bytes.length;) sent += writeSync(this.#requestFd, bytes, sent);
    } catch {
      throw new ProcessLost("ended");
    }
  }

  #receive(maxCpuMs: number): string {
    const ticks = { all: 0, awake: 0, asleep: 0, ended: 0 };
    let line = "";
    for (;;) {
      const piece = this.#keeper.read();
      line += piece;
      if (piece.endsWith("\n")) return line;
      if (piece !== "") continue;
      ticks.all += 1;
      // Ignore the first tick, which may predate the request.
      if (ticks.all === 1) continue;
      this.#markAsSlow(true);
      ticks[readProcessState(this.pid)] += 1;
      if (ticks.ended >= MAX_ENDED_TICKS) throw new ProcessLost("ended");
      if (ticks.asleep >= MAX_ASLEEP_TICKS) throw new ProcessLost("unresponsive", this.interrupt());
      if (readCpuMs(this.pid) > maxCpuMs) throw new ProcessLost("unresponsive");
    }
  }

  #markAsSlow(isSlow: boolean): void {
    slowChannel = isSlow ? this : null;
    Atomics.store(slowPidSlot, 0, isSlow ? this.pid : 0);
  }

  #closePlaceholder(): void {
    if (this.#placeholderFd !== null) closeSync(this.#placeholderFd);
    this.#placeholderFd = null;
  }
}
