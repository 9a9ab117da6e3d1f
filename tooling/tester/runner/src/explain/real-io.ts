/** Virtual time does not wait for I/O outside the simulation, so such I/O can make a correct node fail. */
import { isWrongAnswer } from "@gossip-glomers/checkers";
import { createCrashedOutcome, type RealTimeNeed } from "@gossip-glomers/engine";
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
  const isSuspect =
    outcome.kind === "crashed"
      ? outcome.hasSetupFailed === true
      : outcome.judged.interrupted === null &&
        outcome.judged.status !== "valid" &&
        !outcome.judged.listAnomalies().some(isWrongAnswer);
  const realTimeNeed = isSuspect ? await findRealIo(run, signal) : undefined;
  if (realTimeNeed === undefined) return run;
  const reason = `${realTimeNeed.reason} So this run has no verdict.\n${REAL_TIME_ADVICE}`;
  const cause = { isNodesFault: false, realTimeNeed };
  return { ...run, outcome: createCrashedOutcome(outcome.events, reason, cause) };
}

/** Repeats a run until a node uses real I/O. */
export async function findRealIo(run: CompletedRun, signal: AbortSignal): Promise<RealTimeNeed | undefined> {
  const controls = { signal, stopsAtRealIo: true, mutesOutput: true };
  const { outcome } = await runForVerdict(vary(run, {}), controls);
  return outcome.kind === "crashed" && outcome.realTimeNeed?.cause === "lack"
    ? outcome.realTimeNeed
    : undefined;
}
