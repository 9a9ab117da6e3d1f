/**
 * Moves a test's clock for as long as some call, such as `advance` or `request`, is waiting.
 *
 * All waits share one loop, which fires one event per turn of the real event loop. When a wait ends, the code that
 * awaited it therefore runs before the next event, even if other waits are still pending.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { ManualClock } from "./manual-clock.ts";
import type { SentMessage } from "./test-runtime.ts";

/** More events than this at one instant are a livelock. The simulator has the same limit. */
const MAX_EVENTS_PER_INSTANT = 1_000_000;

const MAX_QUOTED_CHARS = 200;

interface Wait {
  readonly isDone: () => boolean;
  readonly deadline: number;
  readonly outcome: PromiseWithResolvers<boolean>;
}

export class ClockDriver {
  readonly #clock: ManualClock;
  readonly #sent: readonly SentMessage[];
  readonly #waits = new Set<Wait>();
  #isRunning = false;
  #eventsAtInstant = 0;
  #sentBeforeInstant = 0;

  /** @param sent The network's growing list of messages, which explains a livelock. */
  constructor(clock: ManualClock, sent: readonly SentMessage[]) {
    this.#clock = clock;
    this.#sent = sent;
  }

  /** Resolves to true once `isDone` holds, or to false after `ms`. Rejects if an event throws, or on a livelock. */
  runUntil(isDone: () => boolean, ms: number): Promise<boolean> {
    const outcome = Promise.withResolvers<boolean>();
    this.#waits.add({ isDone, deadline: this.#clock.now + ms, outcome });
    if (!this.#isRunning) void this.#run();
    return outcome.promise;
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    this.#beginInstant();
    try {
      while (this.#waits.size > 0) {
        // Let promise callbacks run between events, as they do in a real node's event loop.
        await nextTurn();
        this.#step();
      }
    } catch (error) {
      for (const { outcome } of this.#waits) outcome.reject(error);
      this.#waits.clear();
    }
    this.#isRunning = false;
  }

  #step(): void {
    if (this.#endWaits((wait) => wait.isDone(), true)) return;
    let deadline = Number.POSITIVE_INFINITY;
    for (const wait of this.#waits) deadline = Math.min(deadline, wait.deadline);
    this.#countEvent();
    if (this.#clock.fireNext(deadline)) return;
    // A wait without a deadline ends here too, because no event is left that could end it.
    if (Number.isFinite(deadline)) this.#clock.passTo(deadline);
    this.#endWaits((wait) => Object.is(wait.deadline, deadline), false);
  }

  /** Returns whether any wait has ended. */
  #endWaits(hasEnded: (wait: Wait) => boolean, result: boolean): boolean {
    const countBefore = this.#waits.size;
    for (const wait of this.#waits) {
      if (!hasEnded(wait)) continue;
      this.#waits.delete(wait);
      wait.outcome.resolve(result);
    }
    return this.#waits.size < countBefore;
  }

  #beginInstant(): void {
    this.#eventsAtInstant = 0;
    this.#sentBeforeInstant = this.#sent.length;
  }

  /** @throws {Error} if time has stopped advancing */
  #countEvent(): void {
    const { now, nextDue } = this.#clock;
    if (nextDue !== now) this.#beginInstant();
    this.#eventsAtInstant += 1;
    if (this.#eventsAtInstant <= MAX_EVENTS_PER_INSTANT) return;
    const sentCount = this.#sent.length - this.#sentBeforeInstant;
    const lastMessage = JSON.stringify(this.#sent.at(-1) ?? null).slice(0, MAX_QUOTED_CHARS);
    const cause =
      sentCount > 0
        ? `The nodes have sent ${sentCount} messages at this instant. The last one is ${lastMessage}`
        : "A timer keeps setting another timer without a delay.";
    throw new Error(`Time stands still at ${now} ms, after ${MAX_EVENTS_PER_INSTANT} events. ${cause}`);
  }
}
