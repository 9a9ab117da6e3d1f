/** Runs in which somebody looks for a certain failure. */

import { type Case, type RunResult, type RunSetup, runCase } from "../run/run-case.ts";
import { causeOf, hasCause } from "../sweep/cause.ts";

export class Trials {
  readonly #setup: RunSetup;
  readonly #cause: string | null;
  readonly #start = performance.now();
  readonly #budgetMs: number;
  /** How many runs there were. */
  count = 0;

  /**
   * @param found - the run whose cause others must have, too
   * @param budgetMs - after so long, nothing is found any more
   */
  constructor(found: RunResult, setup: RunSetup, budgetMs: number) {
    this.#setup = setup;
    this.#cause = causeOf(found.ending);
    this.#budgetMs = budgetMs;
  }

  get isInterrupted(): boolean {
    return this.#setup.signal?.aborted === true;
  }

  get isOver(): boolean {
    return this.isInterrupted || this.spent > 1;
  }

  /** Which share of the time is over. */
  get spent(): number {
    return (performance.now() - this.#start) / this.#budgetMs;
  }

  /** Runs; null if that does not fail for the cause, or there is no time left. */
  async failure(candidate: Case): Promise<RunResult | null> {
    return this.isOver ? null : this.#run(candidate);
  }

  /** Those of so many runs side by side that fail for the cause; also if time is up, as it would be a pity about what was found. */
  async repeat(candidate: Case, times: number): Promise<readonly RunResult[]> {
    const runs = await Promise.all(Array.from({ length: times }, () => this.#run(candidate)));
    return runs.filter((run) => run !== null);
  }

  async #run(candidate: Case): Promise<RunResult | null> {
    if (this.isInterrupted || this.#cause === null) return null;
    this.count += 1;
    const ran = await runCase(candidate, this.#setup);
    return hasCause(ran.ending, this.#cause) ? ran : null;
  }
}
