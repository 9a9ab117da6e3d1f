/**
 * Explains the anomalies of Kafka-style logs, with one finding for each fault, the earliest first.
 *
 * Maelstrom reports every symptom separately. For example, if two records get the same offset, polls also
 * skip records, go backwards and lose writes. We try the broadest explanation first, and stop at the first
 * one that fits:
 *
 * 1. A mistake in every poll explains the whole run (poll-patterns.ts).
 * 2. Otherwise each key is reported under its most fundamental anomaly: conflicting offsets
 *    (offset-conflicts.ts), polls that go backwards (ordering.ts), missing records (missing-records.ts).
 * 3. Records missing from one node's final polls are reported only if there is no such anomaly (final-polls.ts).
 *
 * The warnings about committed offsets do not depend on the checker's analysis, and start in commits.ts.
 */
import type { Identity, KafkaAnalysis, LogAnalysis, LogAnomalyName, LogCase } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { wasPolled } from "../steps/log-records.ts";
import { explainUnseenAtEnd } from "./final-polls.ts";
import { explainInventedCommits } from "./invented-commits.ts";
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
  explainPrecommittedRead,
} from "./ordering.ts";
import { findPollPattern } from "./poll-patterns.ts";
import { explainAllowedJumps, explainBlindSpot } from "./unchecked.ts";

/** The cases of one finding. They are explained on demand. */
interface CaseGroup {
  readonly kind: FindingKind;
  readonly cases: readonly { readonly key: Identity; readonly explain: () => FindingCase }[];
}

export function explainKafka(kafka: KafkaAnalysis): readonly Finding[] {
  const { log: analysis, anomalies, blindSpot } = kafka;
  const unseen = blindSpot === null ? kafka.unseen : null;
  const hasAnomalies = anomalies.size > 0 || unseen !== null;
  const symptoms = hasAnomalies ? explainAnomalies({ ...kafka, unseen }) : explainUncheckedPolls(kafka);
  const findings = [...explainFailure(kafka, hasAnomalies), ...symptoms, ...explainBlindSpot(kafka)];
  return [
    ...replaceSymptomsByPattern(analysis.run, findings),
    ...explainInventedCommits(kafka),
    ...explainHugeOffsets(analysis),
    ...explainAllowedJumps(kafka),
  ];
}

function explainFailure(kafka: KafkaAnalysis, hasAnomalies: boolean): readonly Finding[] {
  const { log, failure, blindSpot, isByDefinition } = kafka;
  if (failure === undefined) return [];
  // Omit the finding "nothing was checked" if it would contradict a reported anomaly, or if
  // `explainBlindSpot` already says the same.
  const isSuperseded = isByDefinition && (hasAnomalies || blindSpot !== null);
  return failure.kind === "nothing-polled" && isSuperseded
    ? []
    : explainMaelstromFailure(log, failure, isByDefinition);
}

/**
 * If every poll has the same mistake, replaces all findings with a single finding about that mistake. The new
 * finding has the kind of the first error.
 */
function replaceSymptomsByPattern(run: Run, findings: readonly Finding[]): readonly Finding[] {
  const firstError = findings.find(isError);
  if (firstError === undefined) return findings;
  const pattern = findPollPattern(run);
  return pattern === undefined ? findings : buildFindings(run, firstError.kind, "error", [pattern]);
}

/**
 * Explains two checks that Maelstrom lacks: polls must start at the right record, and must eventually catch
 * up.
 */
function explainUncheckedPolls(kafka: KafkaAnalysis): readonly Finding[] {
  const unseen = explainUnseenAtEnd(kafka);
  return unseen.length > 0 ? unseen : explainSkippedFirstRecords(kafka);
}

function explainAnomalies(kafka: KafkaAnalysis): readonly Finding[] {
  const { log: analysis, anomalies } = kafka;
  // The most fundamental anomalies come first. The groups of one tier are equally fundamental.
  const tiers: readonly (readonly CaseGroup[])[] = [
    [groupAnomalies(kafka, ["inconsistent-offsets"], explainSharedOffset)],
    [groupAnomalies(kafka, ["duplicate"], explainDuplicate)],
    [groupAnomalies(kafka, ["int-nonmonotonic-poll", "nonmonotonic-poll"], explainNonmonotonicPoll)],
    groupMissingRecords(kafka),
    [groupAnomalies(kafka, ["G1a"], explainAbortedRead)],
    [groupAnomalies(kafka, ["precommitted-read"], explainPrecommittedRead)],
    [groupAnomalies(kafka, ["int-nonmonotonic-send", "nonmonotonic-send"], explainNonmonotonicSend)],
  ];

  const findings: Finding[] = [];
  const reportedKeys = new Set<Identity>();
  for (const tier of tiers) {
    const keysOfEarlierTiers = new Set(reportedKeys);
    for (const { kind, cases } of tier) {
      const addsKey = cases.some(({ key }) => !reportedKeys.has(key));
      if (!addsKey) continue;
      // Skip a key if an earlier tier reported it. The earlier anomaly probably caused the current anomaly.
      const ownCases = cases.filter(({ key }) => !keysOfEarlierTiers.has(key));
      const explained = ownCases.map(({ explain }) => explain);
      findings.push(...buildFindings(analysis.run, kind, "error", explained));
      for (const { key } of ownCases) reportedKeys.add(key);
    }
  }
  // Most other anomalies also cause a dependency cycle, so a cycle is reported only if it is the sole error.
  if (!findings.some(isError)) findings.push(...explainDependencyGraph(analysis, anomalies));
  return findings.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

/**
 * Merges the cases of related anomaly types in time order. The group's kind is the first of `types` that
 * occurred.
 */
function groupAnomalies(
  { log: analysis, anomalies }: KafkaAnalysis,
  types: readonly [LogAnomalyName, ...LogAnomalyName[]],
  explainCase: (analysis: LogAnalysis, logCase: LogCase) => FindingCase,
): CaseGroup {
  const getTime = ({ operations }: LogCase) => operations.at(-1)?.time ?? 0;
  const cases = types.flatMap((type) => anomalies.get(type) ?? []).sort((a, b) => getTime(a) - getTime(b));
  return {
    kind: types.find((type) => anomalies.has(type)) ?? types[0],
    cases: cases.map((logCase) => ({ key: logCase.key, explain: () => explainCase(analysis, logCase) })),
  };
}

/**
 * Splits the missing records into two groups: skipped by one poll, and never returned by any poll. Each group
 * needs its own headline. The group that contains the first missing record comes first.
 */
function groupMissingRecords(kafka: KafkaAnalysis): readonly CaseGroup[] {
  const { log: analysis, anomalies, unseen } = kafka;
  const missing = listMissingRecords(analysis, anomalies, unseen);
  const skipped = missing.filter((record) => wasPolled(analysis, record));
  const neverPolled = missing.filter((record) => !wasPolled(analysis, record));
  // Use the kind `nothing-polled` if all polls were empty. Triage can then drop this finding when another
  // finding explains why the polls failed.
  const isNothingPolled = [...analysis.acknowledgedReads.values()].every((values) => values.size === 0);

  function toGroup(records: readonly MissingRecord[]): CaseGroup {
    const type = records[0]?.anomalyType ?? "unseen";
    return {
      kind: isNothingPolled ? "nothing-polled" : type,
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
