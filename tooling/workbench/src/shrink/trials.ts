/**
 * Runs the shrinker's candidates within a time budget, and tests whether they still show the original
 * failure.
 */

import type { RunOutcome } from "@gossip-glomers/engine";
import { type CompletedRun, runCase, type SharedRunConfig, type TestCase } from "../run/run-case.ts";
import { showsSameFailure } from "./same-failure.ts";

export class Trials {
  readonly #setup: SharedRunConfig;
  readonly #original: RunOutcome;
  readonly #start = performance.now();
  readonly #budgetMs: number;
  /** The number of runs so far. */
  count = 0;
  /** Whether the search wanted to go on when the budget had run out. */
  hasRunOutOfTime = false;

  /**
   * @param found - the original failure; a candidate must get the same diagnosis
   * @param budgetMs - after this time, `tryCandidate` rejects every candidate without running it
   */
  constructor(found: CompletedRun, setup: SharedRunConfig, budgetMs: number) {
    this.#setup = setup;
    this.#original = found.outcome;
    this.#budgetMs = budgetMs;
  }

  get isInterrupted(): boolean {
    return this.#setup.signal?.aborted === true;
  }

  /** Whether the search must stop. Ask only if there is more to try, because this sets `hasRunOutOfTime`. */
  mustStop(): boolean {
    if (this.budgetUsed > 1) this.hasRunOutOfTime = true;
    return this.isInterrupted || this.hasRunOutOfTime;
  }

  /** The fraction of the budget that has elapsed. */
  get budgetUsed(): number {
    return (performance.now() - this.#start) / this.#budgetMs;
  }

  /**
   * Returns the candidate's run if it fails with the same cause. Returns null otherwise, or if time is up.
   */
  async tryCandidate(candidate: TestCase): Promise<CompletedRun | null> {
    return this.mustStop() ? null : this.#run(candidate);
  }

  /**
   * Runs copies concurrently and returns those that fail. Ignores the budget, so a last result can be
   * confirmed.
   */
  async repeat(candidate: TestCase, times: number): Promise<readonly CompletedRun[]> {
    const runs = await Promise.all(Array.from({ length: times }, () => this.#run(candidate)));
    return runs.filter((run) => run !== null);
  }

  async #run(candidate: TestCase): Promise<CompletedRun | null> {
    if (this.isInterrupted) return null;
    this.count += 1;
    const result = await runCase(candidate, this.#setup);
    return showsSameFailure(this.#original, result.outcome) ? result : null;
  }
}
