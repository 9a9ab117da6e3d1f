/**
 * Explains logs whose offsets conflict: two records share an offset, or one record has two.
 *
 * Both often have the same origin, a poll that shows a record at another offset than its send returned. That
 * is the clearer symptom, so it becomes the headline wherever it occurs.
 */
import { type LogAnalysis, type LogCase, messagesOf } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { findHandling } from "../evidence/handling.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { phrase } from "../wording/phrase.ts";
import { explainMovedOffset, explainRepeatedAppend, explainReusedOffset } from "./offset-causes.ts";
import { buildRecordCase, nameReplier } from "./record-case.ts";
import { findSentRecord, keyParam, type LogRecord, recordParams, type SentRecord } from "./records.ts";

/** A poll that returned a record at an offset. */
export interface Observation {
  readonly poll: Operation;
  readonly offset: number;
}

/** Explains a case of `inconsistent-offsets`. */
export function explainSharedOffset(analysis: LogAnalysis, logCase: LogCase): FindingCase {
  const { key, values, offsets: [offset = 0] = [] } = logCase;
  const records = values.flatMap((value) => findSentRecord(analysis, { key, value }) ?? []);
  records.sort((a, b) => a.send.time - b.send.time);
  // A record whose send returned another offset explains the conflict best.
  const intruders = records.filter((record) => record.offset !== offset);
  for (const record of [...intruders, ...records]) {
    const observations = listObservations(analysis, record).filter((seen) => seen.offset !== record.offset);
    const observation = observations.find((seen) => seen.offset === offset) ?? observations[0];
    const moved = observation && explainMovedRecord(analysis, record, observation);
    if (moved !== undefined) return moved;
  }

  const operations = logCase.operations.toSorted((a, b) => a.time - b.time);
  const areAllAcknowledged =
    intruders.length === 0 &&
    records.length === values.length &&
    records.every(({ send }) => send.type === "ok");
  const handlers = areAllAcknowledged
    ? records.flatMap((record) => nameSendHandler(analysis, record) ?? [])
    : [];
  const shown = records.filter(({ send }) => operations.includes(send));
  return buildRecordCase(analysis, {
    headline: {
      kind: "offset-shared",
      nodes: [...new Set(handlers)].sort(),
      key: keyParam(key),
      offset,
      recordCount: values.length,
    },
    record: records[0] ?? { key, value: values[0] ?? null },
    operations,
    cause: explainReusedOffset(analysis.run, shown),
    label: phrase("label-offset", { key: keyParam(key), offset }),
  });
}

/** Explains a case of `duplicate`. */
export function explainDuplicate(analysis: LogAnalysis, logCase: LogCase): FindingCase {
  const { key, values, offsets = [], operations } = logCase;
  const record = { key, value: values[0] ?? null };
  const sent = findSentRecord(analysis, record);
  const observations = listObservations(analysis, record);
  const [first] = observations;
  // A record that polls never show at the offset that its send returned was not stored twice. It has moved.
  const hasMoved = sent !== undefined && observations.every(({ offset }) => offset !== sent.offset);
  const moved = hasMoved && first !== undefined ? explainMovedRecord(analysis, sent, first) : undefined;
  if (moved !== undefined) return moved;

  return buildRecordCase(analysis, {
    headline: { kind: "record-duplicated", ...recordParams(record), offsetCount: offsets.length },
    record,
    // A send whose outcome is unknown has no offset, so the anomaly does not list it.
    operations: [...new Set([...(sent === undefined ? [] : [sent.send]), ...operations])],
    cause: sent && explainRepeatedAppend(analysis.run, sent),
  });
}

/** Returns undefined unless the trace shows both the acknowledgement and the node that was polled. */
function explainMovedRecord(
  analysis: LogAnalysis,
  record: SentRecord,
  observation: Observation,
): FindingCase | undefined {
  const { poll, offset: polledOffset } = observation;
  const node = nameReplier(analysis, poll);
  if (node === null || record.send.type !== "ok") return undefined;

  const ownCause = explainMovedOffset(analysis.run, record, observation);
  const isExplained = ownCause !== undefined && ownCause.claims.length > 0;
  // If another node gave the same offset to another record, one of the two had to move.
  const rival = isExplained ? undefined : findRival(analysis, record);
  const reuse = rival && explainReusedOffset(analysis.run, [record, rival]);
  const params = recordParams(record);
  return buildRecordCase(analysis, {
    headline: { kind: "record-moved", ...params, node, sentOffset: record.offset, polledOffset },
    record,
    operations: rival && reuse ? [record.send, rival.send, poll] : [record.send, poll],
    cause: reuse ?? ownCause,
    label: phrase("label-record-at-offset", { ...params, offset: polledOffset }),
  });
}

function listObservations(analysis: LogAnalysis, { key, value }: LogRecord): readonly Observation[] {
  const observations: Observation[] = [];
  for (const { operation, polls } of analysis.readersOf.get(key)?.get(value) ?? []) {
    for (const { offset, value: polledValue } of messagesOf(polls, key) ?? []) {
      if (polledValue === value && offset !== null) observations.push({ poll: operation, offset });
    }
  }
  return observations;
}

/** Finds a record to which another node gave the same offset. */
function findRival(analysis: LogAnalysis, record: SentRecord): SentRecord | undefined {
  const { key, offset } = record;
  const handler = nameSendHandler(analysis, record);
  for (const value of analysis.writerOf.get(key)?.keys() ?? []) {
    const other = findSentRecord(analysis, { key, value });
    if (other?.offset !== offset || other.send.type !== "ok") continue;
    if (nameSendHandler(analysis, other) !== handler) return other;
  }
  return undefined;
}

function nameSendHandler({ run }: LogAnalysis, { send }: SentRecord): string | undefined {
  return findHandling(run, send)?.node;
}
