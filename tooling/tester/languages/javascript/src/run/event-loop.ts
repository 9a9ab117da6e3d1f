/**
 * The event loop of one JavaScript process, on the simulator's clock: it runs callbacks, handles their uncaught
 * errors, and ends the process when nothing keeps it alive.
 *
 * Promises and `process.nextTick` use the thread's real queues. The virtual clock drains these queues after
 * each event. So a queued callback always belongs to the process that ran most recently (`activeLoop`).
 */
import { EventEmitter } from "node:events";
import { inspect } from "node:util";
import { RunAborted } from "@gossip-glomers/host/simulation/simulated-process";
import {
  MAX_INSTANT_IMMEDIATES,
  milliseconds,
  type Random,
  type Scheduled,
} from "@gossip-glomers/simulator/host";
import type { Nanoseconds, TimerOrigin } from "@gossip-glomers/trace";
import type { ProcessSystem } from "./process-system.ts";
import type { SourceLocator } from "./source-locator.ts";
import { BIN_ADVICE, UnsupportedError } from "./unsupported.ts";

/**
 * We capture a stack trace only for timers at least this long. A polling node sets so many short timers that
 * capturing their stacks would dominate the run.
 */
const MIN_RPC_TIMEOUT: Nanoseconds = milliseconds(20);

/** The latency range of an asynchronous disk call, modelling a trip through Node's thread pool. */
const MIN_DISK_CALL_NS = 20_000;
const MAX_DISK_CALL_NS = 200_000;

/** Node's exit codes for an uncaught exception, and for an `uncaughtException` handler that throws. */
const UNCAUGHT_EXIT_CODE = 1;
const HANDLER_FAILURE_EXIT_CODE = 7;

/** Thrown by `process.exit` to unwind the stack. */
class ProcessExited extends Error {}

let activeLoop: EventLoop | null = null;
let isListening = false;

/** Routes the thread's uncaught errors to the process that caused them. */
function listenForUncaughtErrors(): void {
  if (isListening) return;
  isListening = true;
  process.on("uncaughtException", (error) => {
    if (activeLoop === null) throw error;
    activeLoop.handleException(error);
  });
  process.on("unhandledRejection", (reason, promise) => {
    if (activeLoop === null) throw reason;
    activeLoop.handleRejection(reason, promise);
  });
}

export class EventLoop {
  /** The emitter behind `process`. */
  readonly events: EventEmitter & { exitCode?: number | undefined } = new EventEmitter();
  /** Is called before each turn. */
  onTurn: (() => void) | undefined;
  readonly #system: ProcessSystem;
  readonly #isReadingInput: () => boolean;
  readonly #diskRandom: Random;
  readonly #locator: SourceLocator | null;
  /** Describes the program's currently firing timer, if any. */
  #describeTimer: (() => TimerOrigin) | undefined;
  /** The number of pending callbacks that keep the process alive. */
  #referenceCount = 0;
  /** How many nested `setImmediate` calls led to the running callback. */
  #immediateDepth = 0;
  #isIdleCheckScheduled = false;
  #hasExited = false;

  /** @param locator - null if the run needs no source lines */
  constructor(system: ProcessSystem, isReadingInput: () => boolean, locator: SourceLocator | null) {
    this.#locator = locator;
    this.#system = system;
    this.#isReadingInput = isReadingInput;
    this.#diskRandom = system.random.split("disk");
    listenForUncaughtErrors();
  }

  /** Runs `task` as a turn of this loop. */
  enter(task: () => void, immediateDepth = 0): void {
    activeLoop = this;
    this.onTurn?.();
    this.#immediateDepth = immediateDepth;
    this.#describeTimer = undefined;
    this.guard(task);
    this.checkIdleSoon();
  }

  /** Runs `task`, and treats what it throws as an uncaught exception. */
  guard(task: () => void): void {
    if (this.#hasExited) return;
    try {
      task();
    } catch (error) {
      this.handleException(error);
    }
  }

  setTimer(delay: Nanoseconds, task: () => void): Scheduled {
    return this.#system.setTimer(delay, () => this.enter(task));
  }

  /**
   * Records where a timer is created, and returns a function that schedules the timer. We need the location
   * when an unawaited RPC times out, because that error's stack trace contains no user code.
   */
  prepareTimer(delay: Nanoseconds): (fire: () => void) => Scheduled {
    if (this.#locator === null) return (fire) => this.setTimer(delay, fire);
    const lines = delay < MIN_RPC_TIMEOUT ? [] : this.#locator.listOwnLines();
    const createdAt = this.#system.now();
    return (fire) =>
      this.setTimer(delay, () => {
        this.#describeTimer = () => ({ age: this.#system.now() - createdAt, lines });
        fire();
      });
  }

  setImmediate(task: () => void): Scheduled {
    const depth = this.#immediateDepth + 1;
    const delay = depth > MAX_INSTANT_IMMEDIATES ? milliseconds(1) : 0;
    return this.#system.setTimer(delay, () => this.enter(task, depth));
  }

  /** Completes an asynchronous operation, such as a read of stdin, in a later turn. */
  defer(task: () => void): void {
    this.ref();
    this.setImmediate(() => {
      this.unref();
      task();
    });
  }

  /** Completes a disk call after a seeded delay, so that overlapping calls may finish in any order. */
  awaitDisk(task: () => void): void {
    this.ref();
    const duration = MIN_DISK_CALL_NS + this.#diskRandom.integer(MAX_DISK_CALL_NS - MIN_DISK_CALL_NS);
    this.setTimer(duration, () => {
      this.unref();
      task();
    });
  }

  ref(): void {
    this.#referenceCount += 1;
  }

  unref(): void {
    this.#referenceCount -= 1;
    this.checkIdleSoon();
  }

  /** Lets pending microtasks run, and then ends the process if it is still idle. */
  checkIdleSoon(): void {
    if (this.#isIdleCheckScheduled || !this.#isIdle()) return;
    this.#isIdleCheckScheduled = true;
    this.#system.setTimer(0, () => {
      this.#isIdleCheckScheduled = false;
      activeLoop = this;
      this.#describeTimer = undefined;
      if (this.#isIdle()) this.#terminate(this.events.exitCode ?? 0);
    });
  }

  exit(code: number): never {
    this.#terminate(code);
    throw new ProcessExited();
  }

  dispose(): void {
    this.#hasExited = true;
    if (activeLoop === this) activeLoop = null;
  }

  handleException(error: unknown, origin = "uncaughtException"): void {
    if (this.#isUnwinding(error)) return;
    try {
      if (!this.events.emit("uncaughtException", error, origin)) this.#crash(error, UNCAUGHT_EXIT_CODE);
    } catch (handlerError) {
      if (!this.#isUnwinding(handlerError)) this.#crash(handlerError, HANDLER_FAILURE_EXIT_CODE);
    }
  }

  handleRejection(reason: unknown, promise: Promise<unknown>): void {
    if (this.#isUnwinding(reason)) return;
    this.guard(() => {
      if (!this.events.emit("unhandledRejection", reason, promise))
        this.handleException(reason, "unhandledRejection");
    });
  }

  #isIdle(): boolean {
    return this.#referenceCount === 0 && !this.#hasExited && !this.#isReadingInput();
  }

  #isUnwinding(error: unknown): boolean {
    return this.#hasExited || error instanceof RunAborted;
  }

  #crash(error: unknown, code: number): void {
    const stack: unknown = Object(error).stack;
    try {
      if (error instanceof UnsupportedError) this.#system.abortUnsupported(error.problem, BIN_ADVICE);
      this.#system.writeStderr(`${typeof stack === "string" ? stack : `Uncaught ${inspect(error)}`}\n`);
    } catch (abort) {
      if (!(abort instanceof RunAborted)) throw abort;
    }
    this.#terminate(code);
  }

  #terminate(code: number): void {
    if (this.#hasExited) return;
    this.#hasExited = true;
    try {
      this.events.emit("exit", code);
    } catch {
      // The process ends anyway.
    }
    this.#system.exit(code, this.#describeTimer?.());
  }
}
