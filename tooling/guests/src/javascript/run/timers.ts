/** `node:timers` and `node:timers/promises` on the simulator's clock. */
import { AsyncResource } from "node:async_hooks";
import { promisify } from "node:util";
import {
  createTimerPromises,
  milliseconds,
  type Scheduled,
  type Timers,
} from "@gossip-glomers/simulator/host";
import type { EventLoop } from "./event-loop.ts";

/** The longest timer delay. Like Node, we use 1 ms for any delay above this limit or below 1. */
const MAX_DELAY_MS = 2 ** 31 - 1;

type Callback = (...args: unknown[]) => void;

/** The handle of a timeout, an interval or an immediate. */
class Timer {
  readonly #loop: EventLoop;
  readonly #schedule: (fire: () => void) => Scheduled;
  readonly #task: () => void;
  readonly #repeats: boolean;
  readonly #ids: TimerIds;
  /** Carries the stores of `AsyncLocalStorage` from the timer's creator to its callback. */
  readonly #context = new AsyncResource("Timeout");
  #id: number | null = null;
  #pending: Scheduled | null = null;
  #hasRef = true;
  #isCleared = false;

  constructor(
    loop: EventLoop,
    ids: TimerIds,
    schedule: (fire: () => void) => Scheduled,
    task: () => void,
    repeats: boolean,
  ) {
    this.#loop = loop;
    this.#ids = ids;
    this.#schedule = schedule;
    this.#task = task;
    this.#repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    if (this.#isCleared) return this;
    const pending = this.#schedule(() => this.#fire());
    if (this.#hasRef) this.#loop.ref();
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

  hasRef(): boolean {
    return this.#hasRef;
  }

  ref(): this {
    if (!this.#hasRef && this.#pending !== null) this.#loop.ref();
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    if (this.#hasRef && this.#pending !== null) this.#loop.unref();
    this.#hasRef = false;
    return this;
  }

  /**
   * Assigns a numeric id on first use. A timer that is never converted to a number needs no entry in `#ids`.
   */
  [Symbol.toPrimitive](): number {
    this.#id ??= ++this.#ids.last;
    this.#ids.timers.set(this.#id, this);
    return this.#id;
  }

  #fire(): void {
    // Rearm first, so that the task can clear its own interval.
    if (this.#repeats) this.refresh();
    else this.#disarm();
    this.#context.runInAsyncScope(this.#task);
  }

  #disarm(): void {
    if (this.#pending === null) return;
    this.#pending.cancel();
    this.#pending = null;
    if (this.#hasRef) this.#loop.unref();
  }
}

interface TimerIds {
  last: number;
  readonly timers: Map<number, Timer>;
}

/** @returns the exports of `node:timers`, and those of `node:timers/promises` */
export function createTimers(loop: EventLoop): { readonly timers: Timers; readonly promises: object } {
  const ids: TimerIds = { last: 0, timers: new Map() };
  const start = (
    schedule: (fire: () => void) => Scheduled,
    callback: Callback,
    args: unknown[],
    repeats: boolean,
  ): Timer => {
    if (typeof callback !== "function") {
      const message = `The "callback" argument must be of type function. Received ${typeof callback}`;
      throw Object.assign(new TypeError(message), { code: "ERR_INVALID_ARG_TYPE" });
    }
    const timer: Timer = new Timer(loop, ids, schedule, () => callback.apply(timer, args), repeats);
    return timer;
  };
  const after = (delayMs: unknown) => {
    const requested = Number(delayMs);
    const delay = milliseconds(requested >= 1 && requested <= MAX_DELAY_MS ? Math.trunc(requested) : 1);
    return loop.prepareTimer(delay);
  };
  const clear = (timer: unknown): void => {
    if (timer instanceof Timer) timer.close();
    else if (typeof timer === "number" || typeof timer === "string") ids.timers.get(Number(timer))?.close();
  };
  const timers: Timers = {
    setTimeout: (callback, delayMs, ...args) => start(after(delayMs), callback, args, false),
    setInterval: (callback, delayMs, ...args) => start(after(delayMs), callback, args, true),
    setImmediate: (callback, ...args) => start((fire) => loop.setImmediate(fire), callback, args, false),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
  const promises = createTimerPromises(timers);
  Reflect.set(timers.setTimeout, promisify.custom, promises.setTimeout);
  Reflect.set(timers.setImmediate, promisify.custom, promises.setImmediate);
  return { timers, promises };
}
