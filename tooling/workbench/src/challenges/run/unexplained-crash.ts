/** Tells whether a crash in virtual time may be due to virtual time itself. */
import { getStatus } from "@gossip-glomers/engine";
import { listBaselineSends, listNemesisTurns } from "@gossip-glomers/simulator";
import { describeRun } from "../../result/describe-run.ts";
import { watchForCrash } from "../../run/crash-watch.ts";
import { listFaultNames, withoutFaults } from "../../run/fault-options.ts";
import { type CompletedRun, runTrial } from "../../run/run-test.ts";
import { vary } from "../../run/test.ts";
import type { ExecutedRun } from "./execute-plan.ts";

/**
 * A crash that needs a fault or a pause is the node's own. Real time cannot repeat those exactly, so a pass there
 * would only hide the bug.
 */
export async function isUnexplainedCrash(
  { run, evidence }: ExecutedRun,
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
    // With the baseline, messages keep their latencies and clients their turns, so the repeat cannot pass by luck.
    baseline: { sends: listBaselineSends(outcome.events), nemesisTurns: listNemesisTurns(outcome.events) },
  });
  return getStatus(calm.outcome) === "crashed";
}

export function describeCrash(run: CompletedRun, directory: string): string {
  const headline = describeRun(run, null, directory).findings[0]?.headline ?? "A node crashed.";
  return `Only in virtual time: ${headline}`;
}
