/**
 * Graceful shutdown after a signal or an uncaught exception.
 *
 * The first interruption aborts the run: its nodes are killed, and its store is closed so that the events
 * so far can be read. That may hang if glomers itself is broken, so a second signal or a timeout
 * forces the process to exit. Nodes are killed in that case, too.
 */
import type { ChildProcess } from "node:child_process";
import { setMaxListeners } from "node:events";
import { StoreError } from "@gossip-glomers/trace";
import { type ExitCode, exitCode } from "./exit-code.ts";

/** How long an aborted run may take to end. Killing nodes and writing results normally takes milliseconds. */
const GRACE_PERIOD_MS = 10_000;

/**
 * A repeat of the same signal within this time is ignored. One Ctrl-C can arrive twice: the terminal sends
 * it to every foreground process, and npm and npx also forward it to their child.
 */
const DUPLICATE_SIGNAL_WINDOW_MS = 300;

export interface InterruptCause {
  readonly code: ExitCode;
  /** Completes the sentence "The run was …" in the results. */
  readonly reason: string;
}

type Listener = (argument: unknown) => void;

/** The part of `process` that delivers signals and uncaught exceptions. */
export interface SignalSource {
  on(event: string, listener: Listener): unknown;
  off(event: string, listener: Listener): unknown;
}

/**
 * Interrupts a child `glomers` process. After Ctrl-C, we send SIGINT. The child already got SIGINT from the
 * terminal, and ignores ours as a duplicate. SIGTERM would count as a second interruption and force an exit.
 */
export function forwardInterruption(child: ChildProcess, cause: InterruptCause | null): void {
  child.kill(cause?.code === exitCode.interrupted ? "SIGINT" : "SIGTERM");
}

function createController(): AbortController {
  const controller = new AbortController();
  // Each parallel run of a sweep adds a listener, and Node would warn of a leak above ten.
  setMaxListeners(0, controller.signal);
  return controller;
}

export class Interruption {
  /** Set this while a debugger shares the terminal. Ctrl-C is then meant to pause the debugged program. */
  ignoresCtrlC = false;

  #controller = createController();
  #graceTimer: NodeJS.Timeout | undefined;
  readonly #forceExit: (code: ExitCode) => void;
  readonly #now: () => number;
  #cause: InterruptCause | null = null;
  #interruptedAt = Number.NEGATIVE_INFINITY;
  /** Null until `listen` is called. */
  #source: SignalSource | null = null;
  #areSignalsReleased = false;

  readonly #signalListeners: Readonly<Record<string, Listener>> = {
    SIGINT: () => {
      if (this.ignoresCtrlC) return;
      this.interrupt({ code: exitCode.interrupted, reason: "interrupted by SIGINT (Ctrl-C)" });
    },
    SIGTERM: () => this.interrupt({ code: exitCode.terminated, reason: "interrupted by SIGTERM" }),
    SIGHUP: () =>
      this.interrupt({ code: exitCode.hungUp, reason: "interrupted by SIGHUP (terminal closed)" }),
  };

  /**
   * @param forceExit - exits the process immediately
   * @param now - a monotonic clock in milliseconds
   */
  constructor(forceExit: (code: ExitCode) => void, now: () => number = () => performance.now()) {
    this.#forceExit = forceExit;
    this.#now = now;
  }

  /** Aborted by the first interruption. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** The first interruption, or null if there has been none. */
  get cause(): InterruptCause | null {
    return this.#cause;
  }

  /** The first call aborts `signal`. A later call forces an exit, unless it is a duplicate of the first. */
  interrupt(cause: InterruptCause): void {
    if (this.#cause !== null) {
      const isDuplicate =
        cause.code === this.#cause.code && this.#now() < this.#interruptedAt + DUPLICATE_SIGNAL_WINDOW_MS;
      if (!isDuplicate) this.#forceExit(cause.code);
      return;
    }
    this.#cause = cause;
    this.#interruptedAt = this.#now();
    this.#graceTimer = setTimeout(() => this.#forceExit(cause.code), GRACE_PERIOD_MS).unref();
    this.#controller.abort(cause.reason);
  }

  /** Clears the interruption after its run has ended, so that the next run gets a fresh `signal`. */
  reset(): void {
    clearTimeout(this.#graceTimer);
    this.#cause = null;
    this.#controller = createController();
  }

  /** Turns SIGINT, SIGTERM, SIGHUP, uncaught exceptions and unhandled rejections into interruptions. */
  listen(source: SignalSource, printError: (text: string) => void): void {
    this.#source = source;
    this.#addSignalListeners(source);
    source.on("uncaughtException", (error) => this.#handleUncaught(error, printError));
  }

  /**
   * Restores the default action of signals, which ends the process, until `reclaimSignals` is called.
   *
   * Node calls a signal's listeners only between events, so synchronous work such as a checker's search
   * would otherwise ignore Ctrl-C. No child process may be running, because nothing would kill it.
   */
  releaseSignals(): void {
    if (this.#source === null) return;
    this.#areSignalsReleased = true;
    for (const [name, listener] of Object.entries(this.#signalListeners)) this.#source.off(name, listener);
  }

  reclaimSignals(): void {
    if (this.#source === null || !this.#areSignalsReleased) return;
    this.#areSignalsReleased = false;
    this.#addSignalListeners(this.#source);
  }

  #addSignalListeners(source: SignalSource): void {
    for (const [name, listener] of Object.entries(this.#signalListeners)) source.on(name, listener);
  }

  #handleUncaught(error: unknown, printError: (text: string) => void): void {
    // The store flushes on a timer, so a full disk causes an uncaught exception. That is not our bug, so
    // print no stack trace. The error is thrown again and printed when the store closes.
    const isStoreError = error instanceof StoreError;
    if (!isStoreError) printError(`glomers crashed: ${error instanceof Error ? error.stack : String(error)}`);
    // Unlike a second signal, a second error does not force an exit.
    if (this.#cause !== null) return;
    const reason = isStoreError
      ? `cut short, as ${error.message}`
      : `cut short by a crash of glomers: ${String(error)}`;
    this.interrupt({ code: exitCode.crashed, reason });
  }
}
