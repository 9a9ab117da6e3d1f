/** Reproduces a stored failure, so that the shrinker has a live run to start from. */
import type { Finding } from "@gossip-glomers/diagnostics";
import { findFailureCause } from "../run/cause.ts";
import type { CompletedRun } from "../run/run-test.ts";
import type { Test } from "../run/test.ts";
import { leadsWith } from "./same-failure.ts";

const REAL_TIME_ROUNDS = 3;
const REAL_TIME_RUNS_PER_ROUND = 8;

/**
 * Reruns a stored test and returns a failing run, or null if none fails. Real time is not deterministic, so
 * it gets several rounds of concurrent runs.
 *
 * @param diagnosis - the stored run's first error. Runs with the same error are preferred.
 */
export async function reproduceFailure(
  stored: Test,
  diagnosis: Finding | null,
  runTest: (test: Test) => Promise<CompletedRun>,
): Promise<CompletedRun | null> {
  const isRealTime = stored.subject.kind === "bin";
  const rounds = isRealTime ? REAL_TIME_ROUNDS : 1;
  const runsPerRound = isRealTime ? REAL_TIME_RUNS_PER_ROUND : 1;
  let otherFailure: CompletedRun | null = null;
  for (let round = 0; round < rounds; round += 1) {
    const runs = await Promise.all(Array.from({ length: runsPerRound }, () => runTest(stored)));
    for (const run of runs.filter(({ outcome }) => findFailureCause(outcome) !== null)) {
      const isMatch =
        diagnosis === null || run.outcome.kind === "crashed" || leadsWith(run.outcome, diagnosis);
      if (isMatch) return run;
      otherFailure ??= run;
    }
  }
  return otherFailure;
}
