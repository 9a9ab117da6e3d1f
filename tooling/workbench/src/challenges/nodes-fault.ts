/** Classifies the failure of a run: whether a busy machine can cause it, and whether it is only a data race. */
import { type Finding, getTraits } from "@gossip-glomers/diagnostics";
import type { RunOutcome } from "@gossip-glomers/engine";

/** Whether the run proves a bug in the node, however busy the machine was. */
export function isNodesFault(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed") return outcome.isNodesFault === true;
  const { status, findings } = outcome.judged;
  return status === "crashed" || (status === "invalid" && findings.some(provesBug));
}

export function provesBug(finding: Finding): boolean {
  if (finding.severity !== "error") return false;
  return !getTraits(finding).mayBeDueToLoad;
}

/** Whether a reply did not come in time, and the run has blamed the machine's own delays instead of the node. */
export function hasExcusedDelay({ outcome }: { readonly outcome: RunOutcome }): boolean {
  return outcome.kind === "judged" && outcome.judged.findings.some(({ kind }) => kind === "busy-machine");
}

/** Returns the data race for which a run has failed, unless it also has a wrong result, which then comes first. */
export function findLeadingRace(outcome: RunOutcome): Finding | null {
  if (outcome.kind === "crashed" || outcome.judged.status !== "invalid") return null;
  const [first] = outcome.judged.findings;
  return first?.kind === "data-race" ? first : null;
}
