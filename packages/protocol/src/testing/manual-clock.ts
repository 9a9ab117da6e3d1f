/** A virtual clock that advances only when a test tells it to. */
import { assertDelay } from "../node/timers.ts";
import type { Timer } from "../runtime.ts";
import { TimerQueue } from "./timer-queue.ts";

export class ManualClock {
  #now = 0;
  readonly #timers = new TimerQueue();

  /** Milliseconds since the clock was created. */
  get now(): number {
    return this.#now;
  }

  /** The due time of the next timer, or undefined if there is none. */
  get nextDue(): number | undefined {
    return this.#timers.peek()?.at;
  }

  /** @throws {RangeError} if the delay is NaN, which would corrupt the clock. */
  setTimer(delayMs: number, callback: () => void): Timer {
    assertDelay("the delay of a timer or the latency of a message", delayMs);
    const timer = this.#timers.add(this.#now + Math.max(0, delayMs), callback);
    return {
      cancel: () => {
        timer.callback = undefined;
      },
    };
  }

  /** Advances to the next timer and fires it. Does nothing and returns false if none is due by `limit`. */
  fireNext(limit: number): boolean {
    const next = this.#timers.peek();
    if (next === undefined || next.at > limit) return false;
    this.#timers.removeFirst();
    this.#now = next.at;
    next.callback?.();
    return true;
  }

  /** Advances to `time`, unless it is in the past. The caller must first fire the timers due by then. */
  passTo(time: number): void {
    this.#now = Math.max(this.#now, time);
  }
}
