/**
 * Runs the shrinker's candidates within a time budget, and tests whether they still show the original
 * failure.
 */

import { availableParallelism } from "node:os";
import type { RunOutcome } from "@gossip-glomers/engine";
import { type CompletedRun, type RunControls, runTrial } from "../run/run-test.ts";
import { type Test, type TestCase, vary } from "../run/test.ts";

/** Runs in real time mostly wait, so many share a core. */
const REAL_TIME_RUNS_PER_CORE = 12;

/** Whether the outcome of a candidate shows the failure that is being shrunk. */
type FailureTest = (candidate: RunOutcome) => boolean;

export class Trials {
  readonly #original: Test;
  readonly #controls: RunControls;
  readonly #showsFailure: FailureTest;
  readonly #start = performance.now();
  readonly #budgetMs: number;
  /** The fraction of the budget at which the current step must stop. */
  #deadlineFraction = 1;
  /** The number of runs so far. */
  count = 0;
  /** Whether a step of the search wanted to go on when its time had run out. */
  hasRunOutOfTime = false;

  /** @param budgetMs - after this time, `tryCandidate` rejects every candidate without running it */
  constructor(showsFailure: FailureTest, original: Test, budgetMs: number, controls: RunControls = {}) {
    this.#original = vary(original, {});
    this.#controls = controls;
    this.#showsFailure = showsFailure;
    this.#budgetMs = budgetMs;
  }

  /** Whether the same candidate always gives the same run. */
  get isDeterministic(): boolean {
    return this.#original.subject.kind !== "bin";
  }

  /** The number of candidates to try at once. In virtual time it is 1, so that the search ignores the number of cores. */
  get batchSize(): number {
    return this.isDeterministic ? 1 : REAL_TIME_RUNS_PER_CORE * availableParallelism();
  }

  get isInterrupted(): boolean {
    return this.#controls.signal?.aborted === true;
  }

  /** Whether the search must stop. Ask only if there is more to try, because this sets `hasRunOutOfTime`. */
  mustStop(): boolean {
    const isOverdue = this.budgetUsed > this.#deadlineFraction;
    if (isOverdue) this.hasRunOutOfTime = true;
    return this.isInterrupted || isOverdue;
  }

  /** Runs a step of the search, and stops it once a fraction of the budget has elapsed. */
  async runUntil(fraction: number, step: () => Promise<void>): Promise<void> {
    this.#deadlineFraction = fraction;
    try {
      await step();
    } finally {
      this.#deadlineFraction = 1;
    }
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
    const result = await runTrial(vary(this.#original, candidate), this.#controls);
    return this.#showsFailure(result.outcome) ? result : null;
  }
}
