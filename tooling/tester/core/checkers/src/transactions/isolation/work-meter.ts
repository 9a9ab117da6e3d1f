/**
 * Counts the work of a check against its budget. Work is counted, not timed, so no verdict depends on the
 * machine.
 */
import type { SearchBudget } from "../../search-budget.ts";

/** The number of steps between calls to `onProgress` and `aborted`. This is a few milliseconds of work. */
const ABORT_CHECK_INTERVAL_STEPS = 100_000;

/** Thrown to stop a check. Always caught within this folder. */
export class SearchStopped extends Error {
  readonly reason: "budget-exhausted" | "aborted";

  constructor(reason: SearchStopped["reason"]) {
    super(reason);
    this.reason = reason;
  }
}

/** One step is a visit to a node or an edge. */
export class WorkMeter {
  steps = 0;
  /** The number of steps beyond which `spend` throws. */
  #limit: number;
  readonly #budget: SearchBudget;
  #nextAbortCheck = ABORT_CHECK_INTERVAL_STEPS;

  constructor(budget: SearchBudget) {
    this.#budget = budget;
    // The field is named `configurations` because the linearizability search shares this budget. Here we use
    // it as a step limit.
    this.#limit = budget.configurations;
  }

  /** Runs `work` with the limit halved. Its steps also count against the whole budget. */
  withHalfBudget<Result>(work: () => Result): Result {
    const limit = this.#limit;
    this.#limit = limit / 2;
    try {
      return work();
    } finally {
      this.#limit = limit;
    }
  }

  /** @throws {SearchStopped} */
  spend(steps: number): void {
    this.steps += steps;
    if (this.steps > this.#limit) throw new SearchStopped("budget-exhausted");
    if (this.steps < this.#nextAbortCheck) return;
    this.#nextAbortCheck = this.steps + ABORT_CHECK_INTERVAL_STEPS;
    this.#budget.onProgress?.({ steps: this.steps, maxSteps: this.#budget.configurations });
    if (this.#budget.aborted?.()) throw new SearchStopped("aborted");
  }
}
