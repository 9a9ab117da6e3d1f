/**
 * Detects that a node used I/O outside the simulation. Virtual time does not wait for such I/O, so it can
 * make a correct node fail.
 */
import { isWrongAnswer } from "@gossip-glomers/checkers";
import { createCrashedOutcome, type RealTimeNeed, type RunOutcome } from "@gossip-glomers/engine";
import { REAL_TIME_ADVICE } from "../run/real-modules.ts";
import { type CompletedRun, runForVerdict } from "../run/run-test.ts";
import { vary } from "../run/test.ts";

/** Withdraws the verdict of a failed run if a node used real I/O, and a wait for it can explain the failure. */
export async function withholdVerdictAfterRealIo(
  run: CompletedRun,
  signal: AbortSignal,
): Promise<CompletedRun> {
  const { subject, outcome } = run;
  if (subject.kind !== "module" || !subject.runtime.mayHideRealIo) return run;
  if (!mayBeDueToWaiting(outcome)) return run;
  const realTimeNeed = await findRealIo(run, signal);
  if (realTimeNeed === undefined) return run;
  const reason = `${realTimeNeed.reason} So this run has no verdict.\n${REAL_TIME_ADVICE}`;
  const cause = { isNodesFault: false, realTimeNeed };
  return { ...run, outcome: createCrashedOutcome(outcome.events, reason, cause) };
}

/** A node that waits forever can fail to start or to reply, but it cannot give a wrong answer. */
function mayBeDueToWaiting(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed") return outcome.hasSetupFailed === true;
  const { judged } = outcome;
  return (
    judged.interrupted === null && judged.status !== "valid" && !judged.listAnomalies().some(isWrongAnswer)
  );
}

/** Repeats a run, and stops it when a node uses real I/O. Returns undefined if no node does. */
export async function findRealIo(run: CompletedRun, signal: AbortSignal): Promise<RealTimeNeed | undefined> {
  const controls = { signal, stopsAtRealIo: true, mutesOutput: true };
  const { outcome } = await runForVerdict(vary(run, {}), controls);
  return outcome.kind === "crashed" && outcome.realTimeNeed?.cause === "lack"
    ? outcome.realTimeNeed
    : undefined;
}
