/** A virtual clock that advances only when a test tells it to. */
import { assertDelay } from "../node/timers.ts";
import type { Timer } from "../runtime.ts";

interface ScheduledTimer {
  readonly at: number;
  readonly callback: () => void;
}

export class ManualClock {
  #now = 0;
  /** Sorted by due time. Timers with the same due time stay in the order in which they were set. */
  readonly #timers: ScheduledTimer[] = [];
  /**
   * The timers before this index have fired. They are removed in batches, to avoid shifting the array each
   * time.
   */
  #firedCount = 0;

  /** Milliseconds since the clock was created. */
  get now(): number {
    return this.#now;
  }

  /** The due time of the next timer, or undefined if there is none. */
  get nextDue(): number | undefined {
    return this.#timers[this.#firedCount]?.at;
  }

  /** @throws {RangeError} if the delay is NaN, which would corrupt the clock. */
  setTimer(delayMs: number, callback: () => void): Timer {
    assertDelay("the delay of a timer or the latency of a message", delayMs);
    const entry = { at: this.#now + Math.max(0, delayMs), callback };
    // Search from the end, so that adding many timers with the same due time is not quadratic.
    const position = this.#timers.findLastIndex(({ at }) => at <= entry.at) + 1;
    this.#timers.splice(position, 0, entry);
    return {
      cancel: () => {
        const index = this.#timers.indexOf(entry, this.#firedCount);
        if (index !== -1) this.#timers.splice(index, 1);
      },
    };
  }

  /** Advances to the next timer and fires it. Does nothing and returns false if none is due by `limit`. */
  fireNext(limit: number): boolean {
    const next = this.#timers[this.#firedCount];
    if (next === undefined || next.at > limit) return false;
    this.#firedCount += 1;
    if (this.#firedCount >= this.#timers.length / 2) {
      this.#timers.splice(0, this.#firedCount);
      this.#firedCount = 0;
    }
    this.#now = next.at;
    next.callback();
    return true;
  }

  /** Advances to `time`, unless it is in the past. The caller must first fire the timers due by then. */
  passTo(time: number): void {
    this.#now = Math.max(this.#now, time);
  }
}
