/**
 * `simulate` accepts a module or a function. `module-runner.ts` and `function-runner.ts` implement this
 * interface for them.
 */
import type { CompletedRun, RunControls } from "@gossip-glomers/runner/run/run-test";
import type { Test } from "@gossip-glomers/runner/run/test";
import type { Run } from "@gossip-glomers/trace";

/** The part of `simulate` that differs between a module and a function. */
export interface Runner {
  run(test: Omit<Test, "subject">, controls: RunControls): Promise<CompletedRun>;
  /** Stores a failed run, and returns the error that reports it. */
  explain(run: CompletedRun): Promise<Error>;
  /** Throws if a node has failed in a way that the verdict does not show. */
  assertHealthy?(): void;
  /** Throws if a limit of the simulation may have kept a valid run from testing anything. */
  assertMeaningful?(run: Run): void;
}
