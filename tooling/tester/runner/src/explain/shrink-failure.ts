/** Shrinks a failure as far as the budget allows. Explains the result, and stores it with a regression test. */
import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import type { RunOutcome } from "@gossip-glomers/engine";
import { type StoreConfig, storeRun } from "../run/run-and-store.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { isPreemptible } from "../run/test.ts";
import { type Budget, chooseHardeningBudget } from "../shrink/budget.ts";
import { describeFailure, writeFailureRecord } from "../shrink/failure-record.ts";
import { harden } from "../shrink/harden.ts";
import { countRunsToCatch, REGRESSION_TEST_FILE, renderRegressionTest } from "../shrink/regression-test.ts";
import { showsSameFailure } from "../shrink/same-failure.ts";
import { FINAL_REPEATS, shrink } from "../shrink/shrink.ts";
import { Trials } from "../shrink/trials.ts";
import { explainFailure } from "./explain-failure.ts";

/**
 * In real time, the search gets this fraction of the budget. We spend the rest rerunning the best candidates,
 * to find one that fails reliably.
 */
const REAL_TIME_SEARCH_FRACTION = 0.6;

interface ShrinkResult {
  readonly run: CompletedRun;
  readonly folder: string;
  readonly headline: string;
  readonly testFile: string;
  /** Whether the failure depends on where a thread is preempted. */
  readonly isPreempted: boolean;
  /** How many of `FINAL_REPEATS` reruns failed. Null in virtual time, where every rerun fails. */
  readonly failures: number | null;
  readonly runCount: number;
  readonly hasRunOutOfBudget: boolean;
  /** Whether the budget's time limit applied, rather than its limit on events. */
  readonly isLimitedByTime: boolean;
  /** The budget for any further trials. */
  readonly remainingBudget: Budget;
}

/** @param directory - where the regression test runs its command */
export async function shrinkFailure(
  found: CompletedRun,
  budget: Budget,
  storeConfig: StoreConfig,
  directory: string,
  signal: AbortSignal,
): Promise<ShrinkResult> {
  const searchBudget = found.subject.kind === "bin" ? { ms: budget.ms * REAL_TIME_SEARCH_FRACTION } : budget;
  const showsFailure = (outcome: RunOutcome): boolean => showsSameFailure(found.outcome, outcome);
  const trials = new Trials(showsFailure, found, searchBudget, { signal });
  const { run: smallest, failures } = await shrink(found, trials);
  const isLimitedByTime = budget.events === undefined || trials.isPastTimeLimit;
  // Harden the script, so that it still fails after unrelated edits to the program (see `harden.ts`).
  const hardeningBudget = chooseHardeningBudget(budget, trials.remainingMs);
  const hardeningTrials = new Trials(showsFailure, found, hardeningBudget, { signal });
  const hardened = trials.isDeterministic ? await harden(smallest, hardeningTrials) : smallest;

  function store(shrunk: CompletedRun) {
    // The stored command and the regression test include the whole script inline, so that they still work if
    // they are moved.
    const folder = storeRun(shrunk, storeConfig);
    const record = describeFailure(shrunk);
    // Record the original's cause, so that summaries group the two runs together.
    const { cause } = describeFailure(found);
    writeFailureRecord(folder, { ...record, cause, shrunkFrom: found.again });
    const { headline } = record;

    const testFile = join(folder, REGRESSION_TEST_FILE);
    const runs = failures === null ? 1 : countRunsToCatch(failures / FINAL_REPEATS);
    // Shrinking turns preemption off if the failure does not need it.
    const isPreempted = isPreemptible(found.subject) && shrunk.options.preemptMs !== 0;
    const source = renderRegressionTest(
      shrunk.again,
      headline,
      relative(folder, directory),
      runs,
      isPreempted,
    );
    writeFileSync(testFile, source);
    const remainingBudget = chooseHardeningBudget(budget, trials.remainingMs);
    return { folder, headline, testFile, isPreempted, remainingBudget };
  }
  const explanation = await explainFailure(hardened, { signal, isVerdictFinal: true, store });
  const runCount = trials.count + hardeningTrials.count;
  return { ...explanation, failures, runCount, hasRunOutOfBudget: trials.hasRunOutOfBudget, isLimitedByTime };
}
