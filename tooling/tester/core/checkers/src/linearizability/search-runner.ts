/** Runs linearization searches in slices, so that they can be monitored, stopped and interleaved. */
import type { SearchBudget } from "../search-budget.ts";

/** The number of steps between calls to `aborted` and `onProgress`. */
const MONITOR_INTERVAL_STEPS = 4096;

/** A search is exhausted when it has tried every order, which proves that there is no linearization. */
export type SearchStatus = "reached-goal" | "exhausted" | "paused";

export interface ResumableSearch {
  /** The work done so far. Visiting one configuration costs roughly one step. */
  readonly steps: number;
  /** Continues until the search ends or `steps` reaches `maxSteps`. */
  run(maxSteps: number): SearchStatus;
}

/** Runs searches against one shared budget. */
export class SearchRunner {
  steps = 0;
  #isAborted = false;
  readonly #budget: SearchBudget;

  constructor(budget: SearchBudget) {
    this.#budget = budget;
  }

  /** Whether the budget is spent, or the monitor has ended the search. */
  get isStopped(): boolean {
    return this.#isAborted || this.steps >= this.#budget.configurations;
  }

  /** Continues a search for at most `allowance` steps. */
  run(search: ResumableSearch, allowance: number): SearchStatus {
    const { configurations: maxSteps, aborted, onProgress } = this.#budget;
    const limit = Math.min(maxSteps, this.steps + allowance);
    for (;;) {
      const before = search.steps;
      const status = search.run(before + Math.min(MONITOR_INTERVAL_STEPS, limit - this.steps));
      this.steps += search.steps - before;
      if (status !== "paused" || this.steps >= maxSteps) return status;
      this.#isAborted = aborted?.() === true;
      if (this.#isAborted) return status;
      onProgress?.({ steps: this.steps, maxSteps });
      if (this.steps >= limit) return status;
    }
  }
}
