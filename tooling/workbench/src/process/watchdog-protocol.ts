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
} as const;

/**
 * The name of the global function that stops a stuck workload. It must be global, because the inspector can
 * only evaluate source text.
 */
export const INTERRUPT_FUNCTION = "glomersStopWorkload";

export const STDERR_FD = 2;
