/**
 * Shrinks a failing run to a small one with the same cause.
 *
 * `simplify.ts` reduces a run to a local minimum. In virtual time, we spend the rest of the budget on other
 * starting points (`small-runs.ts`), which may lead to a smaller minimum. In real time, we repeat the last
 * few results instead, to see how often they fail.
 */

import type { CompletedRun } from "../run/run-test.ts";
import type { TestCase } from "../run/test.ts";
import { getScript, withoutFinalPhase } from "./changes.ts";
import { mayFailWithoutFinalPhase } from "./final-operations.ts";
import { listSimplifications, type SizeTest, simplify } from "./simplify.ts";
import { compareSizes, countRemovable, isWithinSize, measure } from "./size.ts";
import { findSmallFailures } from "./small-runs.ts";
import type { Trials } from "./trials.ts";

/** The share of the budget for simplifying the original run, before other starting points get their turn. */
const ORIGINAL_RUN_SHARE = 0.9;

/** The number of small failing runs to simplify. */
const MAX_STARTING_RUNS = 8;

/**
 * Skip other starting points once a run has at most this many nodes, operations and faults in total. One node
 * with two requests is an example.
 */
const TRIVIAL_SIZE = 3;

/**
 * In real time, the last few shrunk runs are each repeated this many times to measure their failure rates.
 */
export const FINAL_REPEATS = 10;

interface ShrinkResult {
  readonly run: CompletedRun;
  /** How many of `FINAL_REPEATS` repetitions failed. Null if that was not measured. */
  readonly failures: number | null;
}

/**
 * Returns the smallest run found with the same cause. It is never larger than the original.
 *
 * @param isSmallEnough - once a run passes this test, the search skips its slowest steps: trying other seeds
 * and starting points
 */
export async function shrink(
  found: CompletedRun,
  trials: Trials,
  isSmallEnough: SizeTest = () => false,
): Promise<ShrinkResult> {
  if (!trials.isDeterministic) {
    const finalists = await listSimplifications(found, trials);
    return (await pickReliableRun(finalists, trials)) ?? { run: found, failures: null };
  }
  return { run: await shrinkInVirtualTime(found, trials, isSmallEnough), failures: null };
}

async function shrinkInVirtualTime(
  found: CompletedRun,
  trials: Trials,
  isSmallEnough: SizeTest,
): Promise<CompletedRun> {
  const limit = measure(found);
  const simplifyRun = (run: CompletedRun) => simplify(run, trials, limit, isSmallEnough);
  // If the user scripted the operations, do not try random runs, which would discard that scenario.
  if (getScript(found.options).operations.length > 0) return simplifyRun(found);

  const simplified = await trials.runWithShare(ORIGINAL_RUN_SHARE, () => simplifyRun(found));
  const wasCutShort = trials.hasRunOutOfBudget;
  if (isSmallEnough(simplified) || countRemovable(measure(simplified)) <= TRIVIAL_SIZE) return simplified;

  let smallest = simplified;
  for (const testCase of listCasesForSmallRuns(found, simplified)) {
    let runCount = 0;
    for await (const run of findSmallFailures(testCase, trials)) {
      const candidate = await simplifyRun(run);
      if (isWithinSize(candidate, limit)) {
        if (isSmallEnough(candidate)) return candidate;
        if (compareSizes(measure(candidate), measure(smallest)) < 0) smallest = candidate;
      }
      runCount += 1;
      if (runCount === MAX_STARTING_RUNS) break;
    }
  }
  // If no other starting point did better, spend the remaining budget on the unfinished first result.
  return wasCutShort && smallest === simplified ? simplifyRun(simplified) : smallest;
}

/** Lists the tests from which to derive small random runs: with a final phase, without one, or both. */
function listCasesForSmallRuns(found: CompletedRun, simplified: CompletedRun): readonly TestCase[] {
  const { finalPhase } = simplified.options;
  const cases: TestCase[] = finalPhase ? [found] : [];
  // Even a bug that showed up in the final reads may not need those reads.
  if (!finalPhase || mayFailWithoutFinalPhase(found))
    cases.push({ options: withoutFinalPhase(found.options), seed: found.seed });
  return cases;
}

/**
 * Picks the run that best balances size and reliability, because some candidates fail only by luck. A run's
 * cost is its size divided by the square of its failure rate, so failing half of the time is as bad as being
 * four times as long. Returns null if no run fails again.
 */
async function pickReliableRun(runs: readonly CompletedRun[], trials: Trials): Promise<ShrinkResult | null> {
  const repetitions = await Promise.all(runs.map((run) => trials.repeat(run, FINAL_REPEATS)));
  const last = runs.at(-1);
  if (trials.isInterrupted) return last === undefined ? null : { run: last, failures: null };
  let cheapest: ShrinkResult | null = null;
  let lowestCost = Number.POSITIVE_INFINITY;
  for (const [index, run] of runs.entries()) {
    const failures = repetitions[index]?.length ?? 0;
    const cost = countRemovable(measure(run)) / failures ** 2;
    if (failures === 0 || cost > lowestCost) continue;
    cheapest = { run, failures };
    lowestCost = cost;
  }
  return cheapest;
}
