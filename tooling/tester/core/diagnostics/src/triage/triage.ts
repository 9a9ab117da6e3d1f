/**
 * Orders findings so that the likely root cause comes first.
 *
 * Most real bugs are not consistency mistakes, and an anomaly is only a late symptom. So every workload is
 * first checked for the same basic problems, such as a crash, and the first one found leads the report:
 *
 *     n0 crashed at 2 s.              comes first
 *     No read ever succeeded.         is dropped, because the crash explains it
 *     Value 5 never reached n1        is kept, like every anomaly
 *
 * rank.ts defines the order, and consequences.ts decides which findings to drop. A finding counts as an error
 * if it may have made the run invalid. Triage uses only a finding's traits (finding/traits.ts) and cited
 * evidence. It never reads the wording.
 */

import { hasFaults, type Run } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { getTraits, isStormFinding } from "../finding/traits.ts";
import { listKillsByTest, reportsExpectedFailures } from "../stats/expected-failures.ts";
import { dropSymptoms, restates } from "./consequences.ts";
import { mergeAcrossNodes } from "./merge-nodes.ts";
import { ANOMALY_RANK, compareByRank, moveToEnd, rank, violatesSafety } from "./rank.ts";
import { isRefusedReply, showsException } from "./uncaught-error.ts";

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

/**
 * Puts storms first in a run that was cut short. A storm is certain and may have ended the run, while other
 * findings may be artefacts of the early end.
 */
function leadWithStorm(findings: readonly Finding[]): readonly Finding[] {
  return [...findings.filter(isStormFinding), ...findings.filter((finding) => !isStormFinding(finding))];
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
  const neverRecovers = anomalies.some(({ kind }) => kind === "no-final-answer");
  if (neverRecovers && (absence === "success" || absence === "read") && mayBeStoppedByFault(run)) return true;
  // Put wrong answers first, because they are certainly bugs. Failed requests may be harmless: even a correct
  // node can return ordinary errors, or be killed by the test.
  const hasWrongAnswer = anomalies.some((anomaly) => getTraits(anomaly).absence !== "read");
  return hasWrongAnswer && absence === "success" && reportsExpectedFailures(run, finding);
}

/** Whether the first finding shows that the node rejected a request before it stopped replying. */
function wasRefusedBefore({ kind, node, story }: Finding, missingReply: Finding): boolean {
  if (kind !== "no-final-answer" || node !== missingReply.node) return false;
  return story.steps.some(({ role, at }) => role === "answer" && at < (missingReply.at ?? 0));
}

/**
 * Whether an injected fault may have stopped the cluster. A kill always qualifies. Other faults qualify only
 * if some operation succeeded. If the cluster never worked, the first failed operation is the better
 * explanation.
 */
function mayBeStoppedByFault(run: Run): boolean {
  if (listKillsByTest(run).length > 0) return true;
  return hasFaults(run) && run.history.some(({ type }) => type === "ok");
}
