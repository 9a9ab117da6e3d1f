/**
 * The data that the main thread shares with the watchdog thread. `WatchdogLimits` are sent separately, as
 * messages.
 */

export interface WatchdogData {
  /** Shared memory, indexed by `SLOT`. */
  readonly status: Int32Array;
  /**
   * A one-element array that holds the current run's seed. It uses floats because a seed may exceed 32 bits.
   */
  readonly seed: Float64Array;
  readonly threadId: number;
}

export const SLOT = {
  /** A counter driven by a timer. It stops advancing when the event loop is blocked. */
  heartbeat: 0,
  /** 1 during a run, and otherwise 0. */
  run: 1,
  /** While a workload function is running, the id of that call. Otherwise 0. */
  workloadCall: 2,
  /** While the process has more megabytes than this, the main thread must check its memory. 0 means never. */
  largeMegabytes: 3,
} as const;

/**
 * The names of the functions that an interrupt calls. They must be global, because the inspector can only
 * evaluate source text.
 */
export const INTERRUPTS = { stopWorkload: "glomersStopWorkload", checkMemory: "glomersCheckMemory" } as const;

export const STDERR_FD = 2;
