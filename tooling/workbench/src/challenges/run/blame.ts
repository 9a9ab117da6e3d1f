/** Tells whether a failure in virtual time may be due to virtual time itself. */
import { type Evidence, getStatus, type RealTimeNeed } from "@gossip-glomers/engine";
import { listBaselineSends, listNemesisTurns } from "@gossip-glomers/simulator";
import { describeRun } from "../../result/describe-run.ts";
import { hasTimedOut, watchForCrash } from "../../run/crash-watch.ts";
import { listFaultNames, withoutFaults } from "../../run/fault-options.ts";
import { type CompletedRun, type RunControls, runForVerdict } from "../../run/run-test.ts";
import { type Test, vary } from "../../run/test.ts";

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
  const mayHideRealIo = subject.kind === "guest" && subject.runtime.mayHideRealIo;
  const hasEndedEarly = outcome.judged.interrupted !== null;
  if (!mayHideRealIo || !mayBeDueToSilence({ run, evidence }) || hasEndedEarly) return undefined;
  const repeat = await runForVerdict(vary(run, {}), { signal, stopsAtRealIo: true, mutesOutput: true });
  return repeat.outcome.kind === "crashed" ? repeat.outcome.realTimeNeed : undefined;
}

/** Whether the run has failed in a way that a node which is stuck or very slow can cause. */
export function mayBeDueToSilence({ run: { outcome }, evidence }: ExaminedRun): boolean {
  if (evidence.problem === null) return false;
  if (evidence.isProven !== true || outcome.kind === "crashed") return true;
  return [...outcome.judged.run.operationEvents.values()].some(hasTimedOut);
}

/**
 * A crash that needs a fault, a pause or one seed's order of events is the node's own. Real time cannot repeat those
 * exactly, so a pass there would only hide the bug.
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
  const calmTest = vary(run, { options: { ...withoutFaults(options, faults), preemptMs: 0 } });
  if (faults.length > 0 || hasPauses) {
    // With the baseline, messages keep their latencies and clients their turns, so the repeat cannot pass by luck.
    const baseline = {
      sends: listBaselineSends(outcome.events),
      nemesisTurns: listNemesisTurns(outcome.events),
    };
    if (!(await endsInCrash(calmTest, { signal, baseline }))) return false;
  }
  // To exceed a limit a second time would take as long as the first.
  if (outcome.kind === "crashed" && outcome.hasExceededLimit === true) return true;
  return endsInCrash(vary(calmTest, { seed: run.seed === 1 ? 2 : 1 }), { signal });
}

async function endsInCrash(
  test: Test,
  controls: RunControls & { readonly signal: AbortSignal },
): Promise<boolean> {
  const crashWatch = watchForCrash();
  const signal = AbortSignal.any([controls.signal, crashWatch.signal]);
  const { outcome } = await runForVerdict(test, {
    ...controls,
    signal,
    trace: crashWatch,
    mutesOutput: true,
  });
  return getStatus(outcome) === "crashed";
}

export function describeCrash(run: CompletedRun, directory: string): string {
  const headline = describeRun(run, null, directory).findings[0]?.headline ?? "A node crashed.";
  return `Only in virtual time: ${headline}`;
}
