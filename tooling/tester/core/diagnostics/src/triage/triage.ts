/**
 * Orders findings so that the likely root cause comes first.
 *
 * Most real bugs are not consistency mistakes, and an anomaly is only a late symptom. So every workload is
 * first checked for the same basic problems (`BASIC_PROBLEMS`), and the first one found leads the report:
 *
 *     n0 crashed at 2 s.              leads
 *     No read ever succeeded.         is dropped, because it says nothing new
 *     Value 5 never reached n1        stays, as every anomaly does
 *
 * A finding counts as an error if it may have made the run invalid. Triage uses only a finding's traits
 * (traits.ts) and cited evidence. It never reads the wording.
 */

import { hasFaults, type Run } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { BASIC_PROBLEMS, getTraits, isStormFinding } from "../finding/traits.ts";
import { listKillsByTest, reportsExpectedFailures } from "../stats/expected-failures.ts";
import { mergeAcrossNodes } from "./merge-nodes.ts";
import { isRefusedReply, showsException } from "./uncaught-error.ts";

/** These rank after the `BASIC_PROBLEMS` and before the anomalies, from most to least informative. */
const FAILURE_KINDS: readonly FindingKind[] = [
  "unexpected-exception",
  "never-ok",
  "unavailable",
  "rejected-type",
];
const ANOMALY_RANK = BASIC_PROBLEMS.length + FAILURE_KINDS.length;

export function triage(
  run: Run,
  findings: readonly Finding[],
  { isCutShort = false }: { readonly isCutShort?: boolean } = {},
): readonly Finding[] {
  const exceptions = findings.filter(showsException);
  const others = findings.filter((finding) => !exceptions.includes(finding));
  const ordered = others.filter((finding) => !isRedundant(finding, others)).sort(compareByRank);
  const causes = dropSymptoms(ordered);
  const anomalies = causes.filter(
    (finding) => finding.severity === "error" && rank(finding) === ANOMALY_RANK,
  );
  const shouldComeLast = (finding: Finding) => belongsAfterAnomalies(run, finding, anomalies);

  // Errors are the reason for the verdict, so they come first.
  const merged = mergeAcrossNodes(causes);
  const errors = merged.filter(({ severity }) => severity === "error");
  const warnings = merged.filter(({ severity }) => severity === "warning");
  const ranked = [...moveToEnd(errors, shouldComeLast), ...moveToEnd(warnings, shouldComeLast)];
  return addExceptions(isCutShort ? leadWithStorm(ranked) : ranked, exceptions, isCutShort);
}

/**
 * Adds uncaught exceptions to the findings. In a failed run, the first exception goes to the top like a
 * crash, because it is a definite bug with a known line. All other errors are kept, because the node
 * continued and the failure may be unrelated.
 *
 * There are two special cases. A message storm ranks above the library's exception for an invalid reply,
 * because the storm may have produced the bad value. A timeout during a fault stays a warning, because
 * correct nodes time out too.
 */
function addExceptions(
  findings: readonly Finding[],
  exceptions: readonly Finding[],
  isCutShort: boolean,
): readonly Finding[] {
  const [first, ...later] = exceptions;
  if (first === undefined) return findings;
  const isRestated = (finding: Finding) => exceptions.some((exception) => restates(finding, exception));
  const kept = findings.filter((finding) => finding.severity === "error" || !isRestated(finding));
  const hasFailed = [first, ...findings].some(
    (finding) => finding.severity === "error" || (isCutShort && isStormFinding(finding)),
  );
  if (!hasFailed) return [...exceptions, ...kept];
  if (getTraits(first).isDueToFault) return [...kept, ...exceptions];
  const [lead, ...rest] = kept;
  const error: Finding = { ...first, severity: "error" };
  const yieldsToStorm = lead !== undefined && isStormFinding(lead) && isRefusedReply(first);
  return yieldsToStorm ? [lead, error, ...rest, ...later] : [error, ...kept, ...later];
}

/** Whether a finding only reports the exception's log output or the error reply that it caused. */
function restates(finding: Finding, exception: Finding): boolean {
  if (finding.kind !== "repeated-error" && finding.kind !== "unexpected-exception") return false;
  if (finding.signature === exception.signature) return true;
  return exception.messages.some((id) => finding.messages.includes(id));
}

/** Lists the errors besides `lead`, skipping consequences and duplicates of earlier errors. */
export function listIndependentErrors(lead: Finding, findings: readonly Finding[]): readonly Finding[] {
  const earlier = [lead];
  const independent: Finding[] = [];
  for (const finding of findings) {
    if (finding === lead || finding.severity !== "error" || getTraits(finding).absence === "read") continue;
    if (!earlier.some((other) => accountsFor(other, finding))) independent.push(finding);
    earlier.push(finding);
  }
  return independent;
}

/**
 * The short report omits these kinds from its list of warnings. The first five already appear beside the top
 * finding. The rest concern the test rather than a node.
 */
const UNLISTED_WARNINGS: readonly FindingKind[] = [
  "data-race",
  "linearizable-without-cas",
  "repeated-error",
  "uncaught-error",
  "verdicts-differ",
  "busy-machine",
  "idle-partitions",
  "unchecked-model",
  "undecided",
  "untold",
];

/**
 * Lists the warnings about nodes, one per kind. Skips warnings that repeat the top finding (`lead`), and
 * warnings that correct nodes also trigger.
 */
export function listNodeWarnings(run: Run, lead: Finding, findings: readonly Finding[]): readonly Finding[] {
  const seenKinds = new Set([lead.kind, ...UNLISTED_WARNINGS]);
  const warnings: Finding[] = [];
  for (const finding of findings) {
    const { absence, isAboutCheck, isRoutineWarning } = getTraits(finding);
    if (finding.severity !== "warning" || seenKinds.has(finding.kind) || isAboutCheck) continue;
    if (isRoutineWarning && hasFaults(run)) continue;
    if (absence === "read" || (absence !== null && absence === getTraits(lead).absence)) continue;
    seenKinds.add(finding.kind);
    warnings.push(finding);
  }
  return warnings;
}

function accountsFor(first: Finding, second: Finding): boolean {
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

/**
 * Puts storms first in a run that was cut short. A storm is certain and may have ended the run, while other
 * findings may be artefacts of the early end.
 */
function leadWithStorm(findings: readonly Finding[]): readonly Finding[] {
  return [...findings.filter(isStormFinding), ...findings.filter((finding) => !isStormFinding(finding))];
}

/** A finding with a lower rank comes first. */
function rank(finding: Finding): number {
  const { question } = getTraits(finding);
  if (question !== null) return BASIC_PROBLEMS.indexOf(question);
  const index = FAILURE_KINDS.indexOf(finding.kind);
  return index < 0 ? ANOMALY_RANK : BASIC_PROBLEMS.length + index;
}

/** Sorts by rank, then by time. Anomalies keep their checkers' order. */
function compareByRank(a: Finding, b: Finding): number {
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  return rank(a) === ANOMALY_RANK ? 0 : (a.at ?? 0) - (b.at ?? 0);
}

/** Whether another finding already reports the same problem in more detail. */
function isRedundant(finding: Finding, findings: readonly Finding[]): boolean {
  if (finding.severity === "error") return false;
  const { kind, signature } = finding;
  const sameError = findings.filter((other) => other.kind !== kind && other.signature === signature);
  if (kind === "uncaught-error") return sameError.length > 0;
  if (kind === "repeated-error") return sameError.some((other) => other.kind !== "uncaught-error");
  const hasError = (errorKind: FindingKind): boolean =>
    findings.some((other) => other.kind === errorKind && other.severity === "error");
  if (kind === "lost-commit" || kind === "disagreement") return hasError(kind);
  if (kind === "vanished-write") return hasError("unread-write") || hasError("lost-write");
  return false;
}

/**
 * Drops findings that are only symptoms of another finding. A warning that caused an error is promoted to an
 * error. Iterates backwards, so that severity propagates along a chain of causes.
 */
function dropSymptoms(ordered: readonly Finding[]): readonly Finding[] {
  const kept = new Set(ordered);
  const errors = new Set(ordered.filter(({ severity }) => severity === "error"));
  const isNothingChecked = (finding: Finding) => getTraits(finding).absence === "read";
  for (const effect of moveToEnd(ordered.toReversed(), isNothingChecked)) {
    const causes = ordered.filter((cause) => kept.has(cause) && mayCause(cause, effect));
    const replacement = causes.find((cause) => replaces(cause, effect));
    const lead = replacement ?? causes[0];
    if (lead !== undefined && errors.has(effect)) errors.add(lead);
    // A mere warning would not explain why the run has no verdict, so only an error replaces such a reason.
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
  const isLater = (cause.at ?? 0) <= (effect.at ?? Number.POSITIVE_INFINITY);
  if (reach === "anything" && isLater) return true;
  const { absence, mayBeDueToLoad } = getTraits(effect);
  if (question === null) return absence === "success" && sharesEvidence(cause, effect);
  // The effect says that nothing could be checked, so it cites no evidence to compare with the cause. Assume
  // that any problem in `BASIC_PROBLEMS` can cause this.
  if (absence === "read") return true;
  const isLateOrMissing = absence !== null || mayBeDueToLoad;
  // A node that has begun to hang fails later requests too.
  const hangs = getTraits(cause).absence === "reply" && cause.node === effect.node;
  const mayDelay = (reach === "delays" || hangs) && isLater;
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

/** Whether a finding should come after the anomalies, despite ranking before them. */
function belongsAfterAnomalies(run: Run, finding: Finding, anomalies: readonly Finding[]): boolean {
  // Put a data race last, because it may be unrelated to the anomalies and must not hide them. Reports still
  // mention the race.
  if (getTraits(finding).question === "data-race") return anomalies.length > 0;
  if (finding.kind === "late-reply") {
    // A late reply cannot have caused an earlier anomaly.
    const repliedAt = finding.at ?? 0;
    return anomalies.some(({ at }) => at !== undefined && at < repliedAt);
  }
  const { absence } = getTraits(finding);
  // Rank wrong answers above failed or unanswered operations, because those failures never justify a wrong
  // answer.
  if ((absence === "success" || absence === "reply") && anomalies.some(violatesSafety)) return true;
  // The node rejected a request first, and only later stopped replying. The missing reply therefore cannot
  // have caused the rejection.
  if (absence === "reply" && anomalies.some((anomaly) => wasRefusedBefore(anomaly, finding))) return true;
  // Rank a node that never recovers above failed operations. Operations may fail during a fault, but the node
  // must respond again afterwards.
  const staysDead = anomalies.some(({ kind }) => kind === "no-final-answer");
  if (staysDead && (absence === "success" || absence === "read") && mayHaveDiedOfFault(run)) return true;
  // Put wrong answers first, because they are certainly bugs. Failed requests may be harmless: even a correct
  // node can return ordinary errors, or be killed by the test.
  const hasWrongAnswer = anomalies.some((anomaly) => getTraits(anomaly).absence !== "read");
  return hasWrongAnswer && absence === "success" && reportsExpectedFailures(run, finding);
}

function wasRefusedBefore({ kind, node, story }: Finding, missingReply: Finding): boolean {
  if (kind !== "no-final-answer" || node !== missingReply.node) return false;
  return story.steps.some(({ role, at }) => role === "answer" && at < (missingReply.at ?? 0));
}

/** Whether an anomaly reports a wrong answer, as opposed to something missing or late. */
function violatesSafety(anomaly: Finding): boolean {
  const { absence, mayBeDueToLoad } = getTraits(anomaly);
  return absence === null && !mayBeDueToLoad;
}

/**
 * Whether an injected fault may have stopped the cluster. A kill always qualifies. Other faults qualify only
 * if some operation succeeded. If the cluster never worked, the first failed operation is the better
 * explanation.
 */
function mayHaveDiedOfFault(run: Run): boolean {
  if (listKillsByTest(run).length > 0) return true;
  return hasFaults(run) && run.history.some(({ type }) => type === "ok");
}

function moveToEnd(
  findings: readonly Finding[],
  shouldMove: (finding: Finding) => boolean,
): readonly Finding[] {
  // The predicate can be slow, and a single finding has no order to change.
  if (findings.length < 2) return findings;
  const moved = findings.filter(shouldMove);
  return [...findings.filter((finding) => !moved.includes(finding)), ...moved];
}
