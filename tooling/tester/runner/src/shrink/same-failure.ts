/** Decides whether a smaller run still shows the bug that is being shrunk. */
import { type Finding, hasSameDiagnosis } from "@gossip-glomers/diagnostics";
import { getStatus, type RunOutcome } from "@gossip-glomers/engine";
import { findCrashSignature, findFailureCause } from "../run/cause.ts";

/**
 * Whether the candidate has the same main diagnosis as the original run. We cannot accept just any failure.
 * Once most operations are removed, a run can fail for many reasons unrelated to the bug.
 */
export function showsSameFailure(original: RunOutcome, candidate: RunOutcome): boolean {
  const cause = findFailureCause(original);
  if (cause === null) return false;
  // The candidate run must count as a failure. Under faults, failed operations alone are not enough. They
  // count only if a final phase shows that the nodes never recover.
  if (findFailureCause(candidate) === null) return false;
  const finding = findLeadingError(original);
  if (finding !== null) return getStatus(candidate) === getStatus(original) && leadsWith(candidate, finding);
  return (
    findFailureCause(candidate) === cause && findCrashSignature(candidate) === findCrashSignature(original)
  );
}

/** Whether the run's first finding is an error with this diagnosis. */
export function leadsWith(outcome: RunOutcome, diagnosis: Finding): boolean {
  const finding = findLeadingError(outcome);
  return finding !== null && hasSameDiagnosis(diagnosis, finding);
}

/** Returns the run's first finding if that finding is an error, or null otherwise. */
export function findLeadingError(outcome: RunOutcome): Finding | null {
  const first = outcome.kind === "judged" ? outcome.judged.findings[0] : undefined;
  return first?.severity === "error" ? first : null;
}
