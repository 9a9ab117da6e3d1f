/** Finds visibility anomalies: polls that return a forbidden message, or that miss a required message. */
import type { Operation } from "@gossip-glomers/trace";
import type { Identity } from "../datum/identity.ts";
import { operationRecord } from "../datum/operation-record.ts";
import type { LogAnalysis } from "./analysis.ts";
import { datumOf, type LogCase } from "./cases.ts";
import { messagesOf } from "./messages.ts";
import type { VersionOrder } from "./version-order.ts";

/** `G1a`, or aborted read: an acknowledged poll returned a message whose send failed. */
export function findAbortedReadCases({ completed, writerOf }: LogAnalysis): LogCase[] {
  const hasFailedSend = completed.some(
    ({ operation, sends }) => operation.type === "fail" && sends.length > 0,
  );
  if (!hasFailedSend) return [];
  const cases: LogCase[] = [];
  for (const { operation: reader, polls } of completed) {
    if (reader.type !== "ok") continue;
    for (const { key, messages } of polls) {
      for (const { value } of messages) {
        const writer = writerOf.get(key)?.get(value)?.operation;
        if (writer?.type === "fail") cases.push(buildAbortedReadCase(key, value, writer, reader));
      }
    }
  }
  return cases;
}

function buildAbortedReadCase(key: Identity, value: Identity, writer: Operation, reader: Operation): LogCase {
  const record = () => ({
    key: datumOf(key),
    value: datumOf(value),
    writer: operationRecord(writer),
    reader: operationRecord(reader),
  });
  return { record, size: 1, key, values: [value], operations: [writer, reader] };
}

/**
 * `precommitted-read`: a transaction polled a message that it had sent itself. Kafka hides a message from all
 * consumers until its transaction commits. Like Jepsen, we report at most one case per transaction.
 */
export function findPrecommittedReadCases({ completed }: LogAnalysis): LogCase[] {
  const cases: LogCase[] = [];
  for (const { operation, sends, polls } of completed) {
    if (polls.length === 0) continue;
    for (const { key, messages } of sends) {
      const polledValues = new Set(messagesOf(polls, key)?.map(({ value }) => value));
      const own = messages.find(({ value }) => polledValues.has(value));
      if (own === undefined) continue;
      const record = () => ({ op: operationRecord(operation), key: datumOf(key), value: datumOf(own.value) });
      cases.push({ record, size: 1, key, values: [own.value], operations: [operation] });
      break;
    }
  }
  return cases;
}

/**
 * `lost-write`: a committed message is missing from every acknowledged poll, although the polls read past its
 * offset.
 */
export function findLostWriteCases(analysis: LogAnalysis): LogCase[] {
  return [...analysis.acknowledgedReads].flatMap(([key, readValues]) =>
    findLostWritesOfKey(analysis, key, readValues),
  );
}

/**
 * Finds the lost writes of one key. In a faulty log, a message may have several offsets, and several messages
 * may share an offset. Two rules avoid false positives. A polled message proves only that polls reached its
 * *first* index. An unpolled message counts as lost only if polls reached its *last* index.
 */
function findLostWritesOfKey(
  analysis: LogAnalysis,
  key: Identity,
  readValues: ReadonlySet<Identity>,
): LogCase[] {
  const { orders, writerOf, readersOf, mustHaveCommitted } = analysis;
  const order = orders.get(key);
  if (order === undefined) return [];
  // Fast path: every message was read.
  if (order.isOneToOne && order.byIndex.every((value) => readValues.has(value))) return [];

  const { firstIndex, lastIndex } = indexRanges(order);
  let maxReadIndex = -1;
  for (const value of readValues) maxReadIndex = Math.max(maxReadIndex, firstIndex.get(value) ?? -1);
  const due = [...lastIndex].filter(([, index]) => index <= maxReadIndex).sort(([, a], [, b]) => a - b);
  const [maxReadValue = null] = due.findLast(([, index]) => index === maxReadIndex) ?? [];
  const maxRead = readersOf.get(key)?.get(maxReadValue)?.[0]?.operation;

  const cases: LogCase[] = [];
  for (const [value] of due) {
    const writer = writerOf.get(key)?.get(value);
    if (readValues.has(value) || writer === undefined || !mustHaveCommitted(writer)) continue;
    const record = () => ({
      key: datumOf(key),
      value: datumOf(value),
      index: firstIndex.get(value) ?? 0,
      "max-read-index": maxReadIndex,
      writer: operationRecord(writer.operation),
      "max-read": maxRead === undefined ? null : operationRecord(maxRead),
    });
    const operations = maxRead === undefined ? [writer.operation] : [writer.operation, maxRead];
    cases.push({ record, size: 1, key, values: [value], operations });
  }
  return cases;
}

interface IndexRanges {
  readonly firstIndex: ReadonlyMap<Identity, number>;
  readonly lastIndex: ReadonlyMap<Identity, number>;
}

function indexRanges({ log, indexOf, isOneToOne }: VersionOrder): IndexRanges {
  if (isOneToOne) return { firstIndex: indexOf, lastIndex: indexOf };
  const firstIndex = new Map<Identity, number>();
  const lastIndex = new Map<Identity, number>();
  for (const [index, { values }] of log.entries()) {
    for (const value of values) {
      if (!firstIndex.has(value)) firstIndex.set(value, index);
      lastIndex.set(value, index);
    }
  }
  return { firstIndex, lastIndex };
}

/** Finds messages that a poll returned although nobody sent them, in the order of their first polls. */
export function findPhantomCases({ readersOf, writerOf }: LogAnalysis): LogCase[] {
  const cases: LogCase[] = [];
  for (const [key, readersByValue] of readersOf) {
    const writers = writerOf.get(key);
    for (const [value, [reader]] of readersByValue) {
      if (reader === undefined || writers?.has(value) === true) continue;
      const record = () => ({
        key: datumOf(key),
        value: datumOf(value),
        reader: operationRecord(reader.operation),
      });
      cases.push({ record, size: 1, key, values: [value], operations: [reader.operation] });
    }
  }
  return cases.sort((a, b) => (a.operations[0]?.index ?? 0) - (b.operations[0]?.index ?? 0));
}
