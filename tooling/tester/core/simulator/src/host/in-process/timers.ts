/** `node:timers` and `AbortSignal.timeout` for every host. It also runs in a browser. */
import { assertFunction, assertInteger } from "./argument-checks.ts";

/** The longest timer delay. Like Node, we use 1 ms for any delay above this limit or below 1. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/**
 * After this many nested `setImmediate` calls, each further call is delayed by 1 ms. Otherwise polling with
 * `setImmediate` would freeze the virtual clock.
 */
export const MAX_INSTANT_IMMEDIATES = 100;

const LIBRARY_TIMER_WARNING =
  "clearTimeout and clearInterval do not stop a node's timer. Call timer.cancel().";

type Callback = (...args: unknown[]) => void;
type Schedule = (fire: () => void) => { cancel(): void };

/** The part of an event loop that differs between hosts. */
export interface TimerLoop {
  /** Called once per timer, with a valid delay in whole milliseconds. */
  prepareTimer(delayMs: number): Schedule;
  readonly scheduleImmediate: Schedule;
  /** Writes a warning to the node's log. */
  warn(text: string): void;
  /** Carries the stores of `AsyncLocalStorage` from a timer's creator to its callback. */
  readonly bindContext?: ((task: () => void) => () => void) | undefined;
  /** Whether `JSON.stringify` accepts a pending timer, as it does in Deno and Bun. */
  readonly hasSerializableTimers?: boolean;
  /** These count the pending timers that keep the process alive. */
  ref?(): void;
  unref?(): void;
}

export interface Timers {
  setTimeout(callback: Callback, delayMs?: unknown, ...args: unknown[]): SimulatedTimer;
  setInterval(callback: Callback, delayMs?: unknown, ...args: unknown[]): SimulatedTimer;
  setImmediate(callback: Callback, ...args: unknown[]): SimulatedTimer;
  clearTimeout(timer?: unknown): void;
  clearInterval(timer?: unknown): void;
  clearImmediate(timer?: unknown): void;
}

type TimerKind = "timeout" | "interval" | "immediate";

interface TimerIds {
  last: number;
  readonly timers: Map<number, SimulatedTimer>;
}

/** The handle of a timeout, an interval or an immediate. */
export class SimulatedTimer {
  readonly #loop: TimerLoop;
  readonly #ids: TimerIds;
  readonly #kind: TimerKind;
  readonly #schedule: Schedule;
  readonly #task: () => void;
  #id: number | null = null;
  #pending: ReturnType<Schedule> | null = null;
  #hasRef = true;
  #isCleared = false;

  constructor(loop: TimerLoop, ids: TimerIds, kind: TimerKind, schedule: Schedule, task: () => void) {
    this.#loop = loop;
    this.#ids = ids;
    this.#kind = kind;
    this.#schedule = schedule;
    this.#task = loop.bindContext?.(task) ?? task;
    this.refresh();
  }

  static isImmediate(timer: SimulatedTimer): boolean {
    return timer.#kind === "immediate";
  }

  refresh(): this {
    if (this.#isCleared) return this;
    const pending = this.#schedule(() => this.#fire());
    if (this.#hasRef) this.#loop.ref?.();
    this.#disarm();
    this.#pending = pending;
    return this;
  }

  close(): this {
    this.#isCleared = true;
    this.#disarm();
    if (this.#id !== null) this.#ids.timers.delete(this.#id);
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  ref(): this {
    if (!this.#hasRef && this.#pending !== null) this.#loop.ref?.();
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    if (this.#hasRef && this.#pending !== null) this.#loop.unref?.();
    this.#hasRef = false;
    return this;
  }

  /** Assigns an id on first use, so that other timers need no entry in `#ids`. */
  [Symbol.toPrimitive](): number {
    this.#id ??= ++this.#ids.last;
    this.#ids.timers.set(this.#id, this);
    return this.#id;
  }

  /**
   * Returns a cycle, because Node links a pending timeout or interval into a circular list. `JSON.stringify`
   * then throws, unless a replacer skips the timer or the cycle.
   */
  toJSON(): object {
    if (this.#pending === null || this.#kind === "immediate" || this.#loop.hasSerializableTimers) return {};
    const list: { _idleNext?: object } = {};
    list._idleNext = list;
    return list;
  }

  #fire(): void {
    // Rearm first, so that the task can clear its own interval.
    if (this.#kind === "interval") this.refresh();
    else this.#disarm();
    this.#task();
  }

  #disarm(): void {
    if (this.#pending === null) return;
    this.#pending.cancel();
    this.#pending = null;
    if (this.#hasRef) this.#loop.unref?.();
  }
}

/**
 * Detects a timer from our library's `node.after` or `node.every`. We test its shape and not its class, because
 * a project has its own copy of the library.
 */
export function isLibraryTimer(timer: unknown): boolean {
  return (
    typeof timer === "object" && timer !== null && "cancel" in timer && typeof timer.cancel === "function"
  );
}

export function createTimers(loop: TimerLoop): Timers {
  const ids: TimerIds = { last: 0, timers: new Map() };
  let hasWarned = false;
  function start(kind: TimerKind, schedule: Schedule, callback: Callback, args: unknown[]): SimulatedTimer {
    assertFunction("callback", callback);
    const timer: SimulatedTimer = new SimulatedTimer(loop, ids, kind, schedule, () =>
      callback.apply(timer, args),
    );
    return timer;
  }
  function after(delayMs: unknown): Schedule {
    if (typeof delayMs === "bigint") throw new TypeError("A timer's delay must be a number, not a BigInt");
    const requested = Number(delayMs);
    return loop.prepareTimer(requested >= 1 && requested <= MAX_DELAY_MS ? Math.trunc(requested) : 1);
  }
  function clearTimeout(timer: unknown): void {
    if (typeof timer === "number" || typeof timer === "string") ids.timers.get(Number(timer))?.close();
    else if (timer instanceof SimulatedTimer && !SimulatedTimer.isImmediate(timer)) timer.close();
    else if (!hasWarned && isLibraryTimer(timer)) {
      // The timer keeps running, as it would in a real process.
      hasWarned = true;
      loop.warn(LIBRARY_TIMER_WARNING);
    }
  }
  return {
    setTimeout: (callback, delayMs, ...args) => start("timeout", after(delayMs), callback, args),
    setInterval: (callback, delayMs, ...args) => start("interval", after(delayMs), callback, args),
    setImmediate: (callback, ...args) => start("immediate", loop.scheduleImmediate, callback, args),
    clearTimeout,
    clearInterval: clearTimeout,
    clearImmediate(timer) {
      if (timer instanceof SimulatedTimer) timer.close();
    },
  };
}

/**
 * Returns an `AbortSignal` class whose `timeout` uses the given timers.
 * @param convertDelay - runs before Node's check, which accepts only an integer
 */
export function createAbortSignal(
  timers: Timers,
  convertDelay = (delayMs: number): number => delayMs,
): typeof AbortSignal {
  function timeout(requestedMs: number): AbortSignal {
    const delayMs = convertDelay(requestedMs);
    assertInteger("delay", delayMs, 0, 2 ** 32 - 1);
    const controller = new AbortController();
    const abort = (): void =>
      controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
    timers.setTimeout(abort, delayMs).unref();
    return controller.signal;
  }
  return new Proxy(AbortSignal, {
    get: (target, key) => (key === "timeout" ? timeout : Reflect.get(target, key)),
  });
}
