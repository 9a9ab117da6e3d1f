/**
 * A discrete-event clock: time jumps from one event to the next, so a run takes only its CPU time.
 *
 * A handler continues in a microtask after each `await`. If time advanced before the microtask queue was
 * drained, the rest of a handler would run at the time of a later event, depending on how often it awaits. So
 * each event gets its own macrotask.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Clock, Scheduled } from "./clock.ts";
import { macroTask } from "./macro-task.ts";
import { TimerQueue } from "./timer-queue.ts";

/**
 * The number of macrotasks queued at a time. The event loop runs a batch in one iteration, and drains the
 * microtasks after each task. An iteration per event would be ten times slower. Signals and messages to this
 * process wait until a batch is done.
 */
const MACROTASKS_PER_BATCH = 64;

/** More events than this at one instant are a livelock. A broadcast among 25 nodes needs only thousands. */
const MAX_EVENTS_PER_INSTANT = 1_000_000;

export class VirtualClock implements Clock {
  readonly #timers = new TimerQueue();
  readonly #holds = new Set<() => boolean>();
  #now: Nanoseconds = 0;
  #eventsAtThisInstant = 0;
  #eventCount = 0;
  #macrotaskCount = 0;
  /** The value of `#macrotaskCount` during the latest event. */
  #eventMacrotask = -1;
  readonly #beforeTimePasses: (next: Nanoseconds) => void;

  /**
   * @param beforeTimePasses - called with the time of the next event once all events of the current instant
   * have run; it may schedule more
   */
  constructor(beforeTimePasses: (next: Nanoseconds) => void = () => {}) {
    this.#beforeTimePasses = beforeTimePasses;
  }

  now(): Nanoseconds {
    return this.#now;
  }

  get eventCount(): number {
    return this.#eventCount;
  }

  get macrotaskCount(): number {
    return this.#macrotaskCount;
  }

  get isInEvent(): boolean {
    return this.#eventMacrotask === this.#macrotaskCount;
  }

  schedule(at: Nanoseconds, callback: () => void): Scheduled {
    if (Number.isNaN(at)) throw new RangeError("VirtualClock.schedule: the time is NaN; pass nanoseconds");
    return this.#timers.add(Math.max(at, this.#now), callback);
  }

  holdWhile(condition: () => boolean): () => void {
    this.#holds.add(condition);
    return () => void this.#holds.delete(condition);
  }

  /**
   * Runs events until `work` settles.
   * @throws {Error} on a deadlock (no event is left), on a livelock (time stops advancing), or if an event
   * throws
   */
  run<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      let isSettled = false;
      const settle = (finish: () => void): void => {
        // If an event threw, `work` may still settle later. That must not affect a later run.
        if (isSettled) return;
        isSettled = true;
        // Settle in a new macrotask. Otherwise the caller would resume among the last event's microtasks. If
        // that event ran a node, the caller would be mistaken for the node and see simulated time
        // (`node-context.ts`).
        macroTask(finish);
      };
      work.then(
        (value) => settle(() => resolve(value)),
        (error: unknown) => settle(() => reject(error)),
      );
      const queueBatch = (): void => {
        this.#macrotaskCount += 1;
        if (isSettled) return;
        for (let i = 0; i < MACROTASKS_PER_BATCH; i++) macroTask(runTask);
        // End the batch with a macrotask that runs no event but increments `macrotaskCount`. Code that runs
        // between batches then sees a different count than the last event did.
        macroTask(queueBatch);
      };
      const runTask = (): void => {
        this.#macrotaskCount += 1;
        if (isSettled || this.#isHeld()) return;
        try {
          this.#runOneEvent();
        } catch (error) {
          settle(() => reject(error));
        }
      };
      // Queue the first event instead of running it now. `work` may have to get past an `await` before it
      // schedules any event.
      queueBatch();
    });
  }

  #isHeld(): boolean {
    return this.#holds.size > 0 && [...this.#holds].some((condition) => condition());
  }

  #runOneEvent(): void {
    const nextAt = this.#timers.peek()?.at;
    if (nextAt !== undefined && nextAt > this.#now) this.#beforeTimePasses(nextAt);
    // Peek again, because the hook may have scheduled an earlier event.
    const at = this.#timers.peek()?.at;
    const callback = this.#timers.takeCallback();
    if (at === undefined || callback === null) {
      throw new Error(
        `VirtualClock.run: no event is left at ${formatSeconds(this.#now)} and the work is not done; ` +
          "something waits for a promise that only real time, real I/O or nobody settles",
      );
    }
    if (at > this.#now) {
      this.#now = at;
      this.#eventsAtThisInstant = 0;
    }
    this.#eventCount += 1;
    this.#eventMacrotask = this.#macrotaskCount;
    this.#eventsAtThisInstant += 1;
    if (this.#eventsAtThisInstant > MAX_EVENTS_PER_INSTANT) {
      throw new Error(
        `VirtualClock.run: ${MAX_EVENTS_PER_INSTANT} events at ${formatSeconds(this.#now)} ` +
          "and time does not move; " +
          "look for two nodes that answer each other's answers, or for a timer of 0 ms that sets itself again",
      );
    }
    callback();
  }
}

function formatSeconds(time: Nanoseconds): string {
  return `${time / 1e9} s`;
}
