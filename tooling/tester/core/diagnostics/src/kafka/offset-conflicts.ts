/**
 * Explains logs whose offsets conflict: two records share an offset, or one record has two.
 *
 * Both often have the same origin, a *moved* record. The send of 15 returns offset 4, but a poll shows
 * `[5,15]`. Then 15 has two offsets, and shares offset 5 with the next record. The move is the clearer
 * symptom, so it becomes the headline wherever it occurs.
 */

import { type Identity, type LogAnalysis, type LogCase, messagesOf } from "@gossip-glomers/checkers";
import type { Operation, Run } from "@gossip-glomers/trace";
import type { FindingCase } from "../cases/build-findings.ts";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import { explainLostUpdate } from "../causes/service-updates.ts";
import { findHandling } from "../evidence/handling.ts";
import { findReplyingNode } from "../evidence/operations.ts";
import type { Cause } from "../finding/cause.ts";
import {
  findSentRecord,
  type LogRecord,
  type SentRecord,
  toKeyParam,
  toRecordParams,
} from "../steps/log-records.ts";
import { phrase } from "../wording/phrase.ts";
import { buildRecordCase } from "./record-case.ts";

/** A poll that returned a record at an offset. */
interface PolledOffset {
  readonly poll: Operation;
  readonly offset: number;
}

/** Explains a case of `inconsistent-offsets`: several records at one offset. */
export function explainSharedOffset(analysis: LogAnalysis, logCase: LogCase): FindingCase {
  const { key, values } = logCase;
  const offset = logCase.offsets?.[0] ?? 0;
  const records = values.flatMap((value) => findSentRecord(analysis, { key, value }) ?? []);
  records.sort((a, b) => a.send.time - b.send.time);
  const moved = explainAnyMovedRecord(analysis, records, offset);
  if (moved !== undefined) return moved;

  // Name the nodes in the headline only if every send was acknowledged with the shared offset.
  const gotOffset = (record: SentRecord) => record.send.type === "ok" && record.offset === offset;
  const didAllSendsGetOffset = records.length === values.length && records.every(gotOffset);
  const handlers = didAllSendsGetOffset
    ? records.flatMap((record) => nameSendHandler(analysis, record) ?? [])
    : [];
  const operations = logCase.operations.toSorted((a, b) => a.time - b.time);
  const shownRecords = records.filter(({ send }) => operations.includes(send));
  return buildRecordCase(analysis, {
    headline: phrase("offset-shared", {
      nodes: [...new Set(handlers)].sort(),
      key: toKeyParam(key),
      offset,
      recordCount: values.length,
    }),
    record: { key, value: records[0]?.value ?? values[0] ?? null, otherValues: values },
    operations,
    cause: explainReusedOffset(analysis.run, key, shownRecords),
    label: phrase("label-offset", { key: toKeyParam(key), offset }),
  });
}

/**
 * Explains the first moved record in `records`. A record has moved if its send and a poll report different
 * offsets.
 */
function explainAnyMovedRecord(
  analysis: LogAnalysis,
  records: readonly SentRecord[],
  sharedOffset: number,
): FindingCase | undefined {
  // A record may have moved into the shared offset or out of it. Try those that moved in first, because they
  // explain the conflict best.
  const movedIn = records.filter((record) => record.offset !== sharedOffset);
  for (const record of [...movedIn, ...records]) {
    const elsewhere = listPolledOffsets(analysis, record).filter(({ offset }) => offset !== record.offset);
    const polled = elsewhere.find(({ offset }) => offset === sharedOffset) ?? elsewhere[0];
    if (polled === undefined) continue;
    const moved = explainMovedRecord(analysis, record, polled);
    if (moved !== undefined) return moved;
  }
  return undefined;
}

/** Explains a case of `duplicate`: one record at several offsets. */
export function explainDuplicate(analysis: LogAnalysis, logCase: LogCase): FindingCase {
  const { key, values, offsets = [], operations } = logCase;
  const record = { key, value: values[0] ?? null };
  const sent = findSentRecord(analysis, record);
  const polledOffsets = listPolledOffsets(analysis, record);
  const [first] = polledOffsets;
  // If no poll shows the record at its acknowledged offset, the record was moved rather than stored twice.
  const hasMoved = sent !== undefined && polledOffsets.every(({ offset }) => offset !== sent.offset);
  if (hasMoved && first !== undefined) {
    const moved = explainMovedRecord(analysis, sent, first);
    if (moved !== undefined) return moved;
  }

  return buildRecordCase(analysis, {
    headline: phrase("record-duplicated", { ...toRecordParams(record), offsetCount: offsets.length }),
    record,
    // Add the send explicitly. An indeterminate send has no offset, so the checker omits it from
    // `operations`.
    operations: [...new Set([...(sent === undefined ? [] : [sent.send]), ...operations])],
  });
}

/** Returns undefined unless the trace shows both the acknowledgement and the node that was polled. */
function explainMovedRecord(
  analysis: LogAnalysis,
  record: SentRecord,
  polled: PolledOffset,
): FindingCase | undefined {
  const { poll, offset: polledOffset } = polled;
  const node = findReplyingNode(analysis.run, poll);
  if (node === null || record.send.type !== "ok") return undefined;

  // If another node gave the same offset to another record, one of the two had to move.
  const conflicting = findConflictingRecord(analysis, record);
  const records = conflicting === undefined ? [record] : [record, conflicting];
  const params = toRecordParams(record);
  return buildRecordCase(analysis, {
    headline: phrase("record-moved", { ...params, node, sentOffset: record.offset, polledOffset }),
    record,
    operations: [...records.map(({ send }) => send), poll],
    cause: explainReusedOffset(analysis.run, record.key, records),
    label: phrase("label-record-at-offset", { ...params, offset: polledOffset }),
  });
}

function explainReusedOffset(run: Run, key: Identity, records: readonly SentRecord[]): Cause | undefined {
  // Examine the latest send first. It reused the offset, so it is more likely to be at fault.
  const sends = records.map(({ send }) => send).sort((a, b) => b.time - a.time);
  const [node, otherNode] = new Set(sends.flatMap((send) => findHandling(run, send)?.node ?? []));
  const lostUpdate = explainLostUpdate(run, sends, String(key));
  if (lostUpdate !== undefined || node === undefined || otherNode === undefined) return lostUpdate;
  return explainIsolatedNodes(run, node, phrase("advice-one-source-of-offsets"));
}

function listPolledOffsets(analysis: LogAnalysis, { key, value }: LogRecord): readonly PolledOffset[] {
  const polledOffsets: PolledOffset[] = [];
  for (const { operation, polls } of analysis.readersOf.get(key)?.get(value) ?? []) {
    for (const { offset, value: polledValue } of messagesOf(polls, key) ?? []) {
      if (polledValue === value && offset !== null) polledOffsets.push({ poll: operation, offset });
    }
  }
  return polledOffsets;
}

/** Finds a record to which another node gave the same offset. */
function findConflictingRecord(analysis: LogAnalysis, record: SentRecord): SentRecord | undefined {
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
