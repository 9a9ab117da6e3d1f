/**
 * Decides whether one finding is a consequence or a duplicate of another. The decision uses the findings'
 * traits (finding/traits.ts), and the operations and messages that they cite.
 */

import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { getTraits, isStormFinding } from "../finding/traits.ts";
import { ANOMALY_RANK, FAILURE_KINDS, moveToEnd, rank, violatesSafety } from "./rank.ts";
import { isRefusedReply } from "./uncaught-error.ts";

/**
 * Drops findings that are only symptoms of another finding. A warning that caused an error is promoted to an
 * error. Iterates backwards, so that severity propagates along a chain of causes.
 */
export function dropSymptoms(ordered: readonly Finding[]): readonly Finding[] {
  const kept = new Set(ordered);
  const errors = new Set(ordered.filter(({ severity }) => severity === "error"));
  const isNothingChecked = (finding: Finding) => getTraits(finding).absence === "read";
  for (const effect of moveToEnd(ordered.toReversed(), isNothingChecked)) {
    const causes = ordered.filter((cause) => kept.has(cause) && mayCause(cause, effect));
    const replacement = causes.find((cause) => replaces(cause, effect));
    const lead = replacement ?? causes[0];
    if (lead !== undefined && errors.has(effect)) errors.add(lead);
    // If the effect is the reason for an unknown verdict, drop it only in favour of an error. A warning would
    // leave the verdict unexplained.
    const mayExplainUnknown = isNothingChecked(effect) || getTraits(effect).explainsUnknown;
    if (replacement !== undefined && (errors.has(replacement) || !mayExplainUnknown)) kept.delete(effect);
  }
  // Copy only the findings that change, because a spread evaluates their lazy cases.
  return [...kept].map((finding) =>
    errors.has(finding) && finding.severity !== "error" ? { ...finding, severity: "error" } : finding,
  );
}

/** Whether `cause` may have led to `effect`, according to its `reach` trait. */
function mayCause(cause: Finding, effect: Finding): boolean {
  const { reach, question } = getTraits(cause);
  if (reach === null || rank(cause) >= rank(effect)) return false;
  const isEffectLater = (cause.at ?? 0) <= (effect.at ?? Number.POSITIVE_INFINITY);
  if (reach === "anything" && isEffectLater) return true;
  const { absence, mayBeDueToLoad } = getTraits(effect);
  if (question === null) return absence === "success" && sharesEvidence(cause, effect);
  // The effect says that nothing could be checked, so it cites no evidence to compare with the cause. Assume
  // that any problem in `BASIC_PROBLEMS` can cause this.
  if (absence === "read") return true;
  const isLateOrMissing = absence !== null || mayBeDueToLoad;
  // A node that hangs on one request can also fail later requests.
  const isSameNodeHanging = getTraits(cause).absence === "reply" && cause.node === effect.node;
  const mayDelay = (reach === "delays" || isSameNodeHanging) && isEffectLater;
  return isLateOrMissing && (mayDelay || sharesEvidence(cause, effect));
}

/**
 * Whether `cause` makes `effect` redundant: `effect` reports only that operations failed, and both concern
 * the same node or operations.
 */
function replaces(cause: Finding, effect: Finding): boolean {
  // The final phase tests a healthy cluster, and a cluster in which a node has exited is not healthy.
  if (effect.kind === "no-final-answer") return getTraits(cause).question === "crash";
  const { absence } = getTraits(effect);
  if (absence === null || absence === "update") return false;
  const isOtherNode = cause.node !== undefined && effect.node !== undefined && cause.node !== effect.node;
  return !isOtherNode || sharesEvidence(cause, effect);
}

/** Whether two findings cite a common operation or message. */
function sharesEvidence(cause: Finding, { operations, messages }: Finding): boolean {
  if (cause.operations.some((index) => operations.includes(index))) return true;
  if (cause.messages.some((id) => messages.includes(id))) return true;
  // Real Maelstrom does not record which messages carried an operation. So if the effect cites no messages
  // and the cause cites only messages, they cannot be compared. Assume that they concern the same operation.
  const causeCitesOnlyMessages = cause.operations.length === 0 && cause.messages.length > 0;
  return messages.length === 0 && causeCitesOnlyMessages;
}

/** Whether a finding only reports the exception's log output or the error reply that it caused. */
export function restates(finding: Finding, exception: Finding): boolean {
  if (finding.kind !== "repeated-error" && finding.kind !== "unexpected-exception") return false;
  if (finding.signature === exception.signature) return true;
  return exception.messages.some((id) => finding.messages.includes(id));
}

/**
 * Whether `second` is probably a consequence or a duplicate of `first`, so that a short report can omit it.
 */
export function accountsFor(first: Finding, second: Finding): boolean {
  if (first.kind === "uncaught-error") {
    // When the library refuses to send an invalid reply, the request fails. The exception (`first`) already
    // reports that failure.
    const isAboutRefusals = classifyFailure(second) === "failed-requests" && sharesEvidence(first, second);
    return restates(second, first) || (isRefusedReply(first) && isAboutRefusals);
  }
  if (classifyFailure(first) === classifyFailure(second)) return true;
  if (rank(first) === ANOMALY_RANK && rank(second) === ANOMALY_RANK) return sharesEvidence(first, second);
  if (isStormFinding(first)) return getTraits(second).mayBeDueToLoad;
  // All nodes run the same program, so the bug behind `first` may also explain the failed requests in
  // `second`.
  if (getTraits(first).reach !== null && classifyFailure(second) === "failed-requests") return true;
  // A failed request cannot explain the loss of an acknowledged update.
  if (getTraits(first).reach === "requests" && getTraits(second).absence === "update") return false;
  return mayCause(first, second);
}

/** Groups findings that usually come from one bug, such as G1a and G1c, or a lost and a stale value. */
function classifyFailure(
  finding: Finding,
): FindingKind | "failed-requests" | "wrong-answer" | "missing-update" {
  const { absence } = getTraits(finding);
  const isFailureKind = [...FAILURE_KINDS, "no-final-answer", "echo-refused"].includes(finding.kind);
  if (absence === "reply" || isFailureKind) return "failed-requests";
  if (rank(finding) < ANOMALY_RANK) return finding.kind;
  return violatesSafety(finding) ? "wrong-answer" : "missing-update";
}
