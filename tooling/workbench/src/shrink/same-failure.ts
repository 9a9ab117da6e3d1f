import { type Finding, hasSameDiagnosis } from "@gossip-glomers/diagnostics";
import { getStatus, type RunOutcome } from "@gossip-glomers/engine";
import { failureCause, findCrashSignature } from "../run/cause.ts";

/**
 * Whether a candidate's report would lead with the same diagnosis as the original's. Failing in some way is
 * not enough: with most of its operations removed, a run fails for many reasons that say nothing of the bug.
 */
export function showsSameFailure(original: RunOutcome, candidate: RunOutcome): boolean {
  const cause = failureCause(original);
  if (cause === null) return false;
  // Reject a candidate that does not count as a failure. Failed operations are acceptable under faults,
  // unless a final phase shows that the nodes never recover.
  if (failureCause(candidate) === null) return false;
  const finding = findLeadingError(original);
  if (finding !== null) return getStatus(candidate) === getStatus(original) && leadsWith(candidate, finding);
  return failureCause(candidate) === cause && findCrashSignature(candidate) === findCrashSignature(original);
}

export function leadsWith(outcome: RunOutcome, diagnosis: Finding): boolean {
  const finding = findLeadingError(outcome);
  return finding !== null && hasSameDiagnosis(diagnosis, finding);
}

export function findLeadingError(outcome: RunOutcome): Finding | null {
  const first = outcome.kind === "judged" ? outcome.judged.findings[0] : undefined;
  return first?.severity === "error" ? first : null;
}
