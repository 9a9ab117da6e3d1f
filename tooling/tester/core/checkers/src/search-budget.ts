/** Limits and hooks for the checks whose worst case is exponential. */

export interface SearchProgress {
  /** The work that the current search has done, in the unit of its budget. */
  readonly steps: number;
  readonly maxSteps: number;
}

/** Lets a caller follow and stop a search. A search calls both hooks every few milliseconds. */
export interface SearchMonitor {
  /** Returns true to end the search, whose verdict is then unknown. */
  readonly aborted?: () => boolean;
  readonly onProgress?: (progress: SearchProgress) => void;
}

/** A budget counts work instead of time, so that no verdict depends on the machine. */
export interface SearchBudget extends SearchMonitor {
  /** The maximum number of steps. The linearizability search visits roughly one configuration per step. */
  readonly configurations: number;
}
