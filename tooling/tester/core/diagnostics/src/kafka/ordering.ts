/**
 * Explains operations that contradict the order of a log, or the outcome of a send. For most of these
 * anomalies we do not search for a cause, because the diagram already shows the mistake.
 */

import type { CasesByType, LogAnalysis, LogAnomalyName, LogCase } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { findPoll, readOffset } from "../evidence/log-exchanges.ts";
import { findReplyingNode, nameClient } from "../evidence/operations.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding/finding.ts";
import { type LogRecord, toKeyParam, toRecordParams, toValueParam } from "../steps/log-records.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";
import { buildRecordCase, labelRecord } from "./record-case.ts";

/** A placeholder for anomalies that concern no single record. */
const WHOLE_RUN: LogRecord = { key: null, value: null };

/**
 * Explains a client that polled records out of order, or polled a record twice. The anomaly involves either
 * one unsorted reply, such as `[[5,16],[4,15]]`, or two consecutive polls.
 */
export function explainNonmonotonicPoll(analysis: LogAnalysis, logCase: LogCase): FindingCase {
  const { key, values, operations } = logCase;
  const [previousValue = null, value = null] = values;
  const poll = operations.at(-1);
  const client = poll === undefined ? "a client" : nameClient(analysis.run, poll);
  const params = { ...toRecordParams({ key, value }), client };
  const headline = isRepetition(logCase)
    ? phrase("record-polled-again", params)
    : phrase("record-polled-out-of-order", { ...params, previousValue: toValueParam(previousValue) });
  return buildRecordCase(analysis, {
    headline,
    // Pass a null value, so that the diagram shows the order of the offsets rather than one record.
    record: { key, value: null },
    operations,
    cause: findCauseOfWrongOrder(analysis, logCase),
    label: labelRecord({ key, value }),
  });
}

/** Whether the same record was polled again. `size` is how far back in the log the poll went. */
function isRepetition({ size }: LogCase): boolean {
  return size === 0;
}

function findCauseOfWrongOrder({ run }: LogAnalysis, logCase: LogCase): Cause | undefined {
  const { key, operations } = logCase;
  const isUnsortedReply = operations.length === 1 && !isRepetition(logCase);
  if (isUnsortedReply) return { facts: [], advice: phrase("advice-sort-by-offset") };
  const poll = operations.at(-1);
  const exchange = poll && findPoll(run, poll.index, String(key));
  const firstOffset = readOffset(exchange?.pairs[0]);
  const startsEarly = firstOffset !== undefined && firstOffset < (exchange?.offset ?? 0);
  return startsEarly ? { facts: [], advice: phrase("advice-poll-starts-at-offset") } : undefined;
}

/** Explains a client's sends to one key whose offsets did not increase. */
export function explainNonmonotonicSend(analysis: LogAnalysis, logCase: LogCase): FindingCase {
  const { key, values, operations } = logCase;
  return buildRecordCase(analysis, {
    headline: phrase("send-offsets-decreased", { key: toKeyParam(key) }),
    record: { key, value: values[0] ?? null, otherValues: values },
    operations,
  });
}

/** G1a: a poll returned a record whose send had failed. */
export function explainAbortedRead(analysis: LogAnalysis, { key, values, operations }: LogCase): FindingCase {
  const record = { key, value: values[0] ?? null };
  const node = findReplyingNode(analysis.run, operations.at(-1));
  return buildRecordCase(analysis, {
    headline: phrase("failed-send-polled", { ...toRecordParams(record), node }),
    record,
    operations,
    cause: { facts: [], advice: phrase("advice-failed-send-has-no-effect") },
  });
}

export function explainPrecommittedRead(
  analysis: LogAnalysis,
  { key, values, operations }: LogCase,
): FindingCase {
  const record = { key, value: values[0] ?? null };
  return buildRecordCase(analysis, {
    headline: phrase("own-record-polled", toRecordParams(record)),
    record,
    operations,
    cause: { facts: [], advice: phrase("advice-hide-uncommitted-records") },
  });
}

/** Reports the smallest dependency cycle, or that the graph is empty because no poll returned a record. */
export function explainDependencyGraph(analysis: LogAnalysis, anomalies: CasesByType): readonly Finding[] {
  const types = [...anomalies.keys()];
  // Prefer G1c (circular information flow). Match by prefix to include variants such as G1c-realtime.
  const type = types.find((name) => name.startsWith("G1c")) ?? types[0];
  if (type === undefined) return [];
  const cases = anomalies.get(type) ?? [];
  const [smallest] = cases.toSorted((a, b) => a.size - b.size);
  if (smallest === undefined) return [];

  const isEmpty = type === "empty-transaction-graph";
  const advice = isEmpty ? phrase("advice-maelstrom-calls-invalid") : phrase("advice-operations-form-cycle");
  const findingCase = buildRecordCase(analysis, {
    headline: describeGraph(type),
    record: WHOLE_RUN,
    operations: smallest.operations,
    focusOf: findRecordsOfCycle(analysis, smallest.operations),
    cause: { facts: [], advice },
  });
  return buildFindings(analysis.run, type, "error", [findingCase], { omittedCount: cases.length - 1 });
}

function describeGraph(type: LogAnomalyName): HeadlinePhrase {
  if (type === "empty-transaction-graph") return phrase("no-sent-record-polled");
  // In a plain G1c cycle, every edge leads from a send to a poll of that record. Each transaction has an
  // incoming and an outgoing edge, so it both polls and sends.
  return type === "G1c" ? phrase("transactions-polled-each-other") : phrase("record-polled-before-send");
}

/**
 * For each operation, picks a record that links it to another operation in the cycle. Prefers a record that
 * the operation polled over a record that it sent.
 */
function findRecordsOfCycle(
  analysis: LogAnalysis,
  cycle: readonly Operation[],
): ReadonlyMap<Operation, LogRecord> {
  const members = new Set(cycle);
  const sent = new Map<Operation, LogRecord>();
  const polled = new Map<Operation, LogRecord>();
  for (const reader of cycle) {
    for (const { key, messages } of analysis.logOperationAt.get(reader.index)?.polls ?? []) {
      for (const { value } of messages) {
        const writer = analysis.writerOf.get(key)?.get(value)?.operation;
        if (writer === undefined || writer === reader || !members.has(writer)) continue;
        sent.set(writer, { key, value });
        polled.set(reader, { key, value });
      }
    }
  }
  return new Map([...sent, ...polled]);
}
