/**
 * Explains the anomalies of Kafka-style logs, with one finding for each fault, the earliest first.
 *
 * Maelstrom counts symptoms. If two records get one offset, polls also skip records, go backwards and lose
 * writes. So the explanation goes from the general to the particular, and stops as soon as it can:
 *
 * 1. A mistake in every poll explains the whole run (poll-patterns.ts).
 * 2. Otherwise each key is reported under its most fundamental anomaly: conflicting offsets
 *    (offset-conflicts.ts), polls that go backwards (ordering.ts), missing records (missing-records.ts).
 * 3. A run without anomalies may still get warnings for what Maelstrom does not check.
 *
 * The warnings about committed offsets do not depend on the checker's analysis, and start in commits.ts.
 */
import type { Identity, KafkaAnalysis, LogAnalysis, LogCase } from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { explainHugeOffsets, explainMaelstromFailure } from "./maelstrom-failures.ts";
import {
  explainMissingRecord,
  explainSkippedFirstRecords,
  listMissingRecords,
  type MissingRecord,
} from "./missing-records.ts";
import { explainDuplicate, explainSharedOffset } from "./offset-conflicts.ts";
import {
  explainAbortedRead,
  explainDependencyGraph,
  explainNonmonotonicPoll,
  explainNonmonotonicSend,
} from "./ordering.ts";
import { findPollPattern } from "./poll-patterns.ts";
import { wasPolled } from "./records.ts";
import { explainStalePolls } from "./stale-polls.ts";

/** Further cases of a finding are only counted. */
const MAX_EXPLAINED_CASES = 20;

/** The cases of one finding. They are explained on demand. */
interface CaseGroup {
  readonly kind: string;
  readonly severity: Finding["severity"];
  readonly cases: readonly { readonly key: Identity; readonly explain: () => FindingCase }[];
}

export function explainKafka(kafka: KafkaAnalysis): readonly Finding[] {
  const { log: analysis, anomalies, unseen, failure } = kafka;
  const hasAnomalies = anomalies.size > 0 || unseen !== null;
  const findings = [
    ...(failure === undefined ? [] : explainMaelstromFailure(analysis, failure)),
    ...(hasAnomalies ? explainAnomalies(kafka) : explainUncheckedPolls(analysis)),
  ];

  // The pattern replaces its symptoms, and takes over the kind of the first.
  const symptom = findings.find(isError);
  const pattern = symptom && findPollPattern(analysis.run);
  const explained = pattern ? buildFindings(analysis.run, symptom.kind, "error", [pattern]) : findings;
  return [...explained, ...explainHugeOffsets(analysis)];
}

/** Maelstrom checks neither where a poll starts, nor whether it ever catches up. */
function explainUncheckedPolls(analysis: LogAnalysis): readonly Finding[] {
  const skipped = explainSkippedFirstRecords(analysis);
  return skipped.length > 0 ? skipped : explainStalePolls(analysis.run);
}

function explainAnomalies(kafka: KafkaAnalysis): readonly Finding[] {
  const { log: analysis, anomalies } = kafka;
  const findings: Finding[] = [];
  const reportedKeys = new Set<Identity>();

  /** Reports the groups, without the keys that earlier calls have reported. */
  function report(...groups: readonly CaseGroup[]): void {
    const excludedKeys = new Set(reportedKeys);
    for (const { kind, severity, cases } of groups) {
      // A group must add a key. Otherwise the one before it has said enough.
      if (cases.every(({ key }) => reportedKeys.has(key))) continue;
      const remaining = cases.filter(({ key }) => !excludedKeys.has(key));
      const explained = remaining.slice(0, MAX_EXPLAINED_CASES).map(({ explain }) => explain);
      const omittedCount = remaining.length - explained.length;
      findings.push(...buildFindings(analysis.run, kind, severity, explained, { omittedCount }));
      for (const { key } of remaining) reportedKeys.add(key);
    }
  }

  report(groupAnomalies(kafka, ["inconsistent-offsets"], explainSharedOffset));
  report(groupAnomalies(kafka, ["duplicate"], explainDuplicate));
  report(groupAnomalies(kafka, ["int-nonmonotonic-poll", "nonmonotonic-poll"], explainNonmonotonicPoll));
  report(...groupMissingRecords(kafka));
  report(groupAnomalies(kafka, ["G1a"], explainAbortedRead));
  report(groupAnomalies(kafka, ["nonmonotonic-send"], explainNonmonotonicSend));
  // Most other anomalies also cause a dependency cycle, so a cycle is reported only if it is the sole error.
  if (!findings.some(isError)) findings.push(...explainDependencyGraph(analysis, anomalies));
  return findings.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

/** Joins the cases of related types in order of time, under the first of the types that occurs. */
function groupAnomalies(
  { log: analysis, anomalies }: KafkaAnalysis,
  types: readonly string[],
  explainCase: (analysis: LogAnalysis, logCase: LogCase) => FindingCase,
): CaseGroup {
  const getTime = ({ operations }: LogCase) => operations.at(-1)?.time ?? 0;
  const cases = types.flatMap((type) => anomalies.get(type) ?? []).sort((a, b) => getTime(a) - getTime(b));
  return {
    kind: types.find((type) => anomalies.has(type)) ?? "",
    severity: "error",
    cases: cases.map((logCase) => ({ key: logCase.key, explain: () => explainCase(analysis, logCase) })),
  };
}

/**
 * Separates the records that one poll skipped from those that no poll ever returned, because no headline is
 * true of both. The group of the first missing record comes first.
 */
function groupMissingRecords(kafka: KafkaAnalysis): readonly CaseGroup[] {
  const { log: analysis, anomalies, unseen, isUnseenCounted } = kafka;
  const missing = listMissingRecords(analysis, anomalies, unseen);
  const skipped = missing.filter((record) => wasPolled(analysis, record));
  const neverPolled = missing.filter((record) => !wasPolled(analysis, record));
  // Triage drops a finding of kind `nothing-polled` if another one says why the polls failed.
  const isNothingPolled = [...analysis.acknowledgedReads.values()].every((values) => values.size === 0);

  function toGroup(records: readonly MissingRecord[]): CaseGroup {
    const type = records[0]?.anomalyType ?? "";
    return {
      kind: isNothingPolled ? "nothing-polled" : type,
      // Early versions of Maelstrom tolerated unseen records.
      severity: type === "unseen" && !isUnseenCounted ? "warning" : "error",
      cases: records.map((record) => ({
        key: record.key,
        explain: () => explainMissingRecord(analysis, record),
      })),
    };
  }
  const isFirstSkipped = missing[0] === skipped[0];
  const groups = isFirstSkipped ? [skipped, neverPolled] : [neverPolled, skipped];
  return groups.map(toGroup);
}

function isError({ severity }: Finding): boolean {
  return severity === "error";
}
