/** Tells whether a failure in virtual time may be due to virtual time itself. */
import { type Evidence, getStatus, type RealTimeNeed } from "@gossip-glomers/engine";
import { listBaselineSends, listNemesisTurns } from "@gossip-glomers/simulator";
import { describeRun } from "../../result/describe-run.ts";
import { hasTimedOut, watchForCrash } from "../../run/crash-watch.ts";
import { listFaultNames, withoutFaults } from "../../run/fault-options.ts";
import { type CompletedRun, runTrial } from "../../run/run-test.ts";
import { vary } from "../../run/test.ts";

interface ExaminedRun {
  readonly run: CompletedRun;
  readonly evidence: Evidence;
}

/** A guest reports what it lacks as it runs. A server's modules are real, so it takes a repeat to find that out. */
export async function findLimitOfVirtualTime(
  { run, evidence }: ExaminedRun,
  signal: AbortSignal,
): Promise<RealTimeNeed | undefined> {
  const { subject, outcome } = run;
  if (outcome.kind === "crashed") return outcome.realTimeNeed;
  const isServer = subject.kind === "guest" && subject.pool.language === "server";
  const hasEndedEarly = outcome.judged.interrupted !== null;
  if (!isServer || !mayBeDueToSilence({ run, evidence }) || hasEndedEarly) return undefined;
  const repeat = await runTrial(vary(run, {}), { signal, stopsAtRealIo: true, mutesOutput: true });
  return repeat.outcome.kind === "crashed" ? repeat.outcome.realTimeNeed : undefined;
}

/** Whether the run has failed in a way that a node which is stuck or very slow can cause. */
export function mayBeDueToSilence({ run: { outcome }, evidence }: ExaminedRun): boolean {
  if (evidence.problem === null) return false;
  if (evidence.isProven !== true || outcome.kind === "crashed") return true;
  return [...outcome.judged.run.operationEvents.values()].some(hasTimedOut);
}

/**
 * A crash that needs a fault or a pause is the node's own. Real time cannot repeat those exactly, so a pass there
 * would only hide the bug.
 */
export async function isUnexplainedCrash(
  { run, evidence }: ExaminedRun,
  signal: AbortSignal,
): Promise<boolean> {
  const { options, outcome } = run;
  if (evidence.status !== "crashed" || evidence.problem === null) return false;
  if (outcome.kind === "crashed" && outcome.isStorm === true) return false;
  const faults = listFaultNames(options);
  const hasPauses = outcome.events.some(({ kind }) => kind === "preempt");
  if (faults.length === 0 && !hasPauses) return true;

  const crashWatch = watchForCrash();
  const calmTest = vary(run, { options: { ...withoutFaults(options, faults), preemptMs: 0 } });
  const calm = await runTrial(calmTest, {
    signal: AbortSignal.any([signal, crashWatch.signal]),
    trace: crashWatch,
    mutesOutput: true,
    // With the baseline, messages keep their latencies and clients their turns, so the repeat cannot pass by luck.
    baseline: { sends: listBaselineSends(outcome.events), nemesisTurns: listNemesisTurns(outcome.events) },
  });
  return getStatus(calm.outcome) === "crashed";
}

export function describeCrash(run: CompletedRun, directory: string): string {
  const headline = describeRun(run, null, directory).findings[0]?.headline ?? "A node crashed.";
  return `Only in virtual time: ${headline}`;
}
