/**
 * Explains records that a poll should have returned.
 *
 *     c1 -> n0   send 15 to key 7, which gets offset 4
 *     c2 -> n1   poll of key 7 from offset 3, answered with offsets 3 and 5
 *
 * Maelstrom may count that record as a skip, a lost write and an unseen message, but it is one fault, and is
 * reported once. This file finds the poll to show, and ../causes/missed-write.ts finds out why it lacks the
 * record.
 */
import {
  type CasesByType,
  datumOf,
  type LogAnalysis,
  type LogAnomalyName,
  messagesOf,
  type Unseen,
} from "@gossip-glomers/checkers";
import { getOrAdd, type Operation, type Run } from "@gossip-glomers/history";
import { explainMissedWrite } from "../causes/missed-write.ts";
import type { CauseWithFaults } from "../causes/restart.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { phrase } from "../wording/phrase.ts";
import { findPoll, listPolls, readOffset } from "./exchanges.ts";
import { buildRecordCase, nameClient } from "./record-case.ts";
import { findSentRecord, type LogRecord, recordParams, type SentRecord, wasPolled } from "./records.ts";

export interface MissingRecord extends SentRecord {
  /** Maelstrom's name for the first anomaly that has the record. */
  readonly anomalyType: LogAnomalyName | "unseen";
  /** The poll that skipped the record, if the anomaly names one. */
  readonly skippingPoll: Operation | undefined;
}

/** Failed polls may be the reason why no client saw a record, so a story shows the first few. */
const MAX_SHOWN_FAILED_POLLS = 4;

/** Lists each record once. Skipped records come first, because the poll that skipped one is good evidence. */
export function listMissingRecords(
  analysis: LogAnalysis,
  anomalies: CasesByType,
  unseen: Unseen | null,
): readonly MissingRecord[] {
  const missing = new Map<string, MissingRecord>();
  function add(anomalyType: MissingRecord["anomalyType"], record: LogRecord, skippingPoll?: Operation): void {
    const sent = findSentRecord(analysis, record);
    if (sent === undefined) return;
    getOrAdd(missing, `${record.key} ${record.value}`, () => ({ ...sent, anomalyType, skippingPoll }));
  }

  for (const type of ["int-poll-skip", "poll-skip", "lost-write"] as const) {
    for (const { key, values, operations } of anomalies.get(type) ?? []) {
      // A skip ends with the poll that skipped. A lost write names no such poll.
      const skippingPoll = type === "lost-write" ? undefined : operations.at(-1);
      add(type, { key, value: values[0] ?? null }, skippingPoll);
    }
  }
  for (const [key, values] of unseen?.messages ?? []) {
    for (const value of values) add("unseen", { key, value });
  }

  const getSkipTime = ({ skippingPoll }: MissingRecord) => skippingPoll?.time ?? Number.MAX_VALUE;
  return [...missing.values()].sort((a, b) => getSkipTime(a) - getSkipTime(b) || a.send.time - b.send.time);
}

/** Warns of polls that start after an acknowledged record at the very offset that they asked for. */
export function explainSkippedFirstRecords(analysis: LogAnalysis): readonly Finding[] {
  const cases: (() => FindingCase)[] = [];
  for (const { key, offset, pairs, request } of listPolls(analysis.run)) {
    const firstOffset = readOffset(pairs[0]);
    const startsLate = offset !== null && firstOffset !== undefined && firstOffset > offset;
    if (!startsLate) continue;
    // Offsets may have gaps, so a late start is wrong only if there was a record to return.
    const entry = analysis.orders.get(key)?.log.find((candidate) => candidate.offset === offset);
    const record = findSentRecord(analysis, { key, value: entry?.values[0] ?? null });
    const wasSentBeforePoll = record !== undefined && record.send.time < request.at;
    if (wasSentBeforePoll) cases.push(() => explainMissingRecord(analysis, record));
  }
  const advice = phrase("advice-maelstrom-does-not-notice");
  return buildFindings(analysis.run, "poll-skips-first", "warning", cases, { advice });
}

export function explainMissingRecord(
  analysis: LogAnalysis,
  record: SentRecord & Partial<MissingRecord>,
): FindingCase {
  const omittingPoll = findOmittingPoll(analysis, record);
  // A history without a trace does not say what polls asked for, so only the anomaly can name the poll.
  const poll = omittingPoll ?? record.skippingPoll;
  if (poll === undefined) return explainRecordWithoutPoll(analysis, record);

  const headline = wasPolled(analysis, record)
    ? phrase("record-skipped", { ...recordParams(record), client: nameClient(analysis, poll) })
    : phrase("record-never-polled", recordParams(record));
  return buildRecordCase(analysis, {
    headline,
    record,
    operations: [record.send, poll],
    cause: omittingPoll && explainOmission(analysis.run, record, omittingPoll),
    at: record.send.time,
  });
}

export function explainOmission(
  run: Run,
  { key, value, send }: Omit<SentRecord, "offset">,
  poll: Operation,
): CauseWithFaults | undefined {
  const missed = { write: send, read: poll, key: String(key), value: datumOf(value) };
  return explainMissedWrite(run, missed, {
    "never-sent": phrase("advice-refresh-local-log"),
    lost: phrase("advice-retransmit-records"),
    late: phrase("advice-hold-back-later-records"),
  });
}

/** No successful poll is known to have asked for the record. */
function explainRecordWithoutPoll(analysis: LogAnalysis, record: SentRecord): FindingCase {
  const { history } = analysis.run;
  const failedPolls = history.filter(({ type, f }) => type === "info" && f === "poll");
  return buildRecordCase(analysis, {
    headline: phrase("record-never-polled", recordParams(record)),
    record,
    operations: [record.send, ...failedPolls.slice(0, MAX_SHOWN_FAILED_POLLS)],
    // Only the end of the run shows that no client got the record.
    at: history.at(-1)?.time ?? record.send.time,
  });
}

/**
 * Finds the first poll that went past a record, because its client never asks for that offset again. If there
 * is none, finds the last poll that asked for the record after it was acknowledged.
 */
function findOmittingPoll({ run, completed }: LogAnalysis, record: SentRecord): Operation | undefined {
  let lastPoll: Operation | undefined;
  for (const { operation: poll, polls } of completed) {
    // The history does not have what a failed poll returned.
    if (poll.type !== "ok") continue;
    const exchange = findPoll(run, poll.index, String(record.key));
    const asksForRecord = exchange !== undefined && (exchange.offset ?? 0) <= record.offset;
    if (!asksForRecord) continue;
    const polled = messagesOf(polls, record.key) ?? [];
    if (polled.some(({ value }) => value === record.value)) continue;

    if (polled.some(({ offset }) => offset !== null && offset > record.offset)) return poll;
    if (exchange.request.at >= record.send.time) lastPoll = poll;
  }
  return lastPoll;
}
