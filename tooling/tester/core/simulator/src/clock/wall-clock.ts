/**
 * Real time, for nodes that run as processes. Node's timers may fire up to a millisecond early, so the clock
 * rechecks the time and waits again if the earliest callback is not due yet.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Clock, Scheduled } from "./clock.ts";
import { macroTask } from "./macro-task.ts";
import { TimerQueue } from "./timer-queue.ts";

// Captured at load time, because virtual-time runs replace these globals.
const performanceNow = performance.now.bind(performance);
const realSetTimeout = setTimeout;
const realClearTimeout = clearTimeout;

/** The maximum delay of `setTimeout`. With a longer one it fires immediately. */
const MAX_DELAY_MS = 2 ** 31 - 1;

export class WallClock implements Clock {
  readonly isRealTime = true;
  readonly #origin = performanceNow();
  readonly #timers = new TimerQueue(() => this.#disarm());
  #timeout: ReturnType<typeof setTimeout> | null = null;
  #isMacrotaskQueued = false;

  now(): Nanoseconds {
    return Math.floor((performanceNow() - this.#origin) * 1e6);
  }

  schedule(at: Nanoseconds, callback: () => void): Scheduled {
    if (Number.isNaN(at)) throw new RangeError("WallClock.schedule: the time is NaN; pass nanoseconds");
    const scheduled = this.#timers.add(Math.max(at, this.now()), callback);
    this.#arm();
    return scheduled;
  }

  /** Real time advances by itself, so this only waits for `work`. */
  run<T>(work: Promise<T>): Promise<T> {
    return work;
  }

  /** Arranges a wake-up for the earliest callback: a macrotask if it is already due, otherwise a timeout. */
  #arm(): void {
    const next = this.#timers.peek();
    if (next === undefined || this.#isMacrotaskQueued) return;
    this.#disarm();
    const waitMs = (next.at - this.now()) / 1e6;
    if (waitMs <= 0) {
      this.#isMacrotaskQueued = true;
      macroTask(() => {
        this.#isMacrotaskQueued = false;
        this.#runDueCallbacks();
      });
    } else {
      this.#timeout = realSetTimeout(
        () => this.#runDueCallbacks(),
        Math.min(Math.ceil(waitMs), MAX_DELAY_MS),
      );
    }
  }

  #disarm(): void {
    if (this.#timeout !== null) realClearTimeout(this.#timeout);
    this.#timeout = null;
  }

  #runDueCallbacks(): void {
    // Callbacks scheduled from within this loop wait for the next macrotask, so that I/O is not starved.
    const sequenceLimit = this.#timers.nextSequence;
    const now = this.now();
    try {
      for (;;) {
        const next = this.#timers.peek();
        if (next === undefined || next.at > now || next.sequence >= sequenceLimit) break;
        this.#timers.takeCallback()?.();
      }
    } finally {
      this.#arm();
    }
  }
}
