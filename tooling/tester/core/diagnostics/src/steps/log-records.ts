/**
 * Looks up the records of Kafka-style logs, and converts them to phrase params.
 *
 * A *record* is what a client sends to a log. Maelstrom and our reports call it a message. The code avoids
 * that word, because here a message is what travels through the network.
 */

import { abbreviate, datumOf, type Identity, type LogAnalysis, messagesOf } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/trace";
import type { Operand } from "../wording/params.ts";
import { historyValue } from "../wording/phrase.ts";
import type { RecordParams } from "../wording/phrases/kafka.ts";

/** Clients never send the same value to a key twice, so these two fields identify a record. */
export interface LogRecord {
  readonly key: Identity;
  readonly value: Identity;
}

export interface SentRecord extends LogRecord {
  /**
   * The offset from the send's reply. If the send's outcome is unknown, the offset comes from polls instead.
   */
  readonly offset: number;
  /** The completion of the send. */
  readonly send: Operation;
}

/**
 * Keeps headlines short. Clients send short keys and values, but a faulty poll may return JSON of any length.
 */
const MAX_PARAM_CHARS = 20;

/** Returns undefined if no client sent the record, or if its offset is unknown. */
export function findSentRecord(analysis: LogAnalysis, { key, value }: LogRecord): SentRecord | undefined {
  const writer = analysis.writerOf.get(key)?.get(value);
  if (writer === undefined) return undefined;
  const offsetInReply = messagesOf(writer.sends, key)?.find((sent) => sent.value === value)?.offset;
  const order = analysis.orders.get(key);
  const logIndex = order?.indexOf.get(value);
  const offsetInLog = logIndex === undefined ? undefined : order?.log[logIndex]?.offset;
  const offset = offsetInReply ?? offsetInLog;
  return offset === undefined ? undefined : { key, value, offset, send: writer.operation };
}

/** Whether any acknowledged poll returned the record. */
export function wasPolled(analysis: LogAnalysis, { key, value }: LogRecord): boolean {
  return analysis.acknowledgedReads.get(key)?.has(value) === true;
}

export function toRecordParams({ key, value }: LogRecord): RecordParams {
  return { key: toKeyParam(key), value: toValueParam(value) };
}

/** Abbreviates a key. A short string has no quotation marks. */
export function toKeyParam(key: Identity): string {
  const datum = datumOf(key);
  const isShortString = typeof datum === "string" && datum.length < MAX_PARAM_CHARS;
  return isShortString ? datum : abbreviate(datum, MAX_PARAM_CHARS);
}

/**
 * Abbreviates numbers, and leaves other values for the renderer to format. Strings keep their quotation
 * marks, so the user can see that a node returned "15" instead of 15.
 */
export function toValueParam(value: Identity): Operand {
  const datum = datumOf(value);
  return typeof datum === "number" ? abbreviate(datum, MAX_PARAM_CHARS) : historyValue(datum);
}
