/**
 * Replaces the final phase by the few of its operations that the failure needs.
 *
 * That phase waits for the whole recovery, and then reads every key on every node. With many keys it is most
 * of each trial, and no removal from the script can shorten it.
 */
import { isAskedAgain } from "@gossip-glomers/checkers";
import { countClients } from "@gossip-glomers/engine";
import { milliseconds, seconds } from "@gossip-glomers/simulator";
import { isRecord, type Operation } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { getScript, withoutFinalPhase, withScript } from "./changes.ts";
import type { Edit } from "./edits.ts";
import { getRun } from "./extract-script.ts";

/** Most clusters recover within this time. If this one does not, the next edit keeps the original wait. */
const SHORT_WAIT_NS = seconds(2);

/**
 * Spaces the moved operations apart. Without latency, consecutive operations start at the same instant, and a
 * script would run them concurrently.
 */
const SPACING_NS = milliseconds(1);

/** Whether the final phase ran and passed its check. The failure may then occur without that phase. */
export function mayFailWithoutFinalPhase({ outcome }: CompletedRun): boolean {
  const finalPhase = outcome.results["final-phase"];
  return isRecord(finalPhase) && finalPhase["valid?"] === true;
}

/**
 * Lists edits that move the cited final operations into the script. Lists none if the verdict may depend on
 * the recovery time, because an earlier read would then blame a node that is merely slow.
 */
export function listFinalPhaseEdits(run: CompletedRun): readonly Edit[] {
  const testsConvergence = run.workload.createClients(run.options).finalGenerator !== undefined;
  if (testsConvergence || !mayFailWithoutFinalPhase(run)) return [];
  const cited = listCitedInvocations(run).filter((op) => op.final === true && !isAskedAgain(op));
  const [first] = cited;
  if (first === undefined) return [withoutFinalPhase];

  const healedAt = getRun(run.outcome).history.findLast(({ final }) => final !== true)?.time ?? 0;
  const starts = [Math.min(healedAt + SHORT_WAIT_NS, first.time), first.time];
  return starts.map((start) => (options) => {
    const { faults, operations } = getScript(options);
    const added = cited.map(({ time, process, f, value }, position) => ({
      at: start + time - first.time + position * SPACING_NS,
      thread: Number(process) % countClients(run.options),
      f,
      value,
    }));
    const healed = faults
      .map((fault) => ({ ...fault, to: Math.min(fault.to, healedAt) }))
      .filter(({ from, to }) => from < to);
    return withScript(withoutFinalPhase(options), { faults: healed, operations: [...operations, ...added] });
  });
}

/** A finding may cite an invocation, its completion, or both. Returns the invocations in order. */
function listCitedInvocations({ outcome }: CompletedRun): readonly Operation[] {
  if (outcome.kind === "crashed") return [];
  const { run, findings } = outcome.judged;
  const citedIndices = new Set(findings[0]?.operations);
  const latestByProcess = new Map<Operation["process"], Operation>();
  const cited = new Set<Operation>();
  for (const op of run.history) {
    if (op.type === "invoke") latestByProcess.set(op.process, op);
    const invocation = latestByProcess.get(op.process);
    if (invocation !== undefined && citedIndices.has(op.index)) cited.add(invocation);
  }
  return [...cited].sort((a, b) => a.index - b.index);
}
