/** Vitest's reporter under Turborepo, where twenty packages share one terminal. */
import { MinimalReporter, type RunnerTestFile, type TestModule, type Vitest } from "vitest/node";

/** Prints failures in full, and otherwise one line: "429 passed, 0 failed, 1 skipped". */
export class SummaryReporter extends MinimalReporter {
  #modules: readonly TestModule[] = [];

  /** Leaves out the base class's banner. */
  override onInit(vitest: Vitest): void {
    this.ctx = vitest;
    this.silent = "passed-only";
  }

  override onTestRunEnd(...args: Parameters<MinimalReporter["onTestRunEnd"]>): void {
    this.#modules = args[0];
    super.onTestRunEnd(...args);
  }

  override reportTestSummary(files: RunnerTestFile[], errors: unknown[], leakCount: number): void {
    // Print the full summary on any error. A file that fails to load has no failed test, so the counts would
    // look like a pass.
    if (errors.length > 0 || this.#modules.some((module) => !module.ok())) {
      super.reportTestSummary(files, errors, leakCount);
      return;
    }
    const skipped = this.#countTests("skipped");
    const counts = `${this.#countTests("passed")} passed, ${this.#countTests("failed")} failed`;
    this.log(skipped === 0 ? counts : `${counts}, ${skipped} skipped`);
  }

  #countTests(state: "passed" | "failed" | "skipped"): number {
    return this.#modules.flatMap((module) => [...module.children.allTests(state)]).length;
  }
}
