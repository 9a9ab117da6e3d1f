/**
 * The source of time for a run. `VirtualClock` jumps from event to event, and `WallClock` waits in real time.
 * The network, clients, faults and generators work with either, and never read the system clock.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";

/** A handle to a scheduled callback. Cancelling it again, or after it has fired, has no effect. */
export interface Scheduled {
  cancel(): void;
}

export interface Clock {
  /** Whether time passes while callbacks run, so that they can be late. */
  readonly isRealTime?: boolean;
  /** The time since the run began. Monotonic. */
  now(): Nanoseconds;

  /**
   * Counts macrotasks, in virtual time only. The count stays the same during an event and its microtasks, and
   * increases before any other code runs.
   */
  readonly macrotaskCount?: number;

  /** Whether an event, or a microtask or tick that follows it, is running. In virtual time only. */
  readonly isInEvent?: boolean;

  /**
   * Runs `callback` at `at`, or as soon as possible if that time has passed, but never synchronously.
   * Callbacks for the same time run in the order in which they were scheduled.
   */
  schedule(at: Nanoseconds, callback: () => void): Scheduled;

  /**
   * Pauses the virtual clock and its events while `condition` is true. Real I/O then takes no virtual time.
   * @returns a function that removes the condition
   */
  holdWhile?(condition: () => boolean): () => void;

  /** Advances time until `work` settles. Rejects if no event is left that could settle it. */
  run<T>(work: Promise<T>): Promise<T>;
}
