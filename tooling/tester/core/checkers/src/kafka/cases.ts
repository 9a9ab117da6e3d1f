/** The types and helpers that all kafka anomalies share. */
import {
  type Datum,
  type DatumRecord,
  EdnSymbol,
  keyword,
  type Nanoseconds,
  type Operation,
} from "@gossip-glomers/trace";
import type { LogAnomalyName } from "../anomaly-names.ts";
import { type Identity, identityText } from "../datum/identity.ts";
import type { LogAnalysis } from "./analysis.ts";
import { type MessagesByKey, messagesOf } from "./messages.ts";

/** One instance of an anomaly. */
export interface LogCase {
  /**
   * Builds this case's entry in the result. Entries are built on demand: there may be thousands of cases, and
   * the result lists only a few.
   */
  readonly record: () => DatumRecord;
  /** The measure by which Jepsen sorts cases of this type: a count, or a distance in the log. */
  readonly size: number;
  readonly key: Identity;
  /**
   * The affected messages. Depending on the anomaly, this is the first skipped message or the misplaced
   * messages.
   */
  readonly values: readonly Identity[];
  /** The offset that two messages share, or the offsets of a duplicated message. */
  readonly offsets?: readonly number[];
  /** The operations that contradict each other. The last one reveals the anomaly. */
  readonly operations: readonly Operation[];
  /** When the anomaly occurred. Set only if `operations` is empty. */
  readonly at?: Nanoseconds;
}

export type CasesByType = ReadonlyMap<LogAnomalyName, readonly LogCase[]>;

/** Converts the identity of a key or a message to a datum that prints like the original. */
export function datumOf(identity: Identity | undefined): Datum {
  if (identity === undefined) return null;
  const text = identityText(identity);
  if (text === null) return identity;
  return text.startsWith(":") ? keyword(text.slice(1)) : new EdnSymbol(text);
}

/**
 * Finds an operation that saw the message at `offset`. Prefers the send, and falls back to the first poll.
 * The returned list has at most one element.
 *
 * Uses the indexes before scanning the history. If a node stores everything twice, every message is an
 * anomaly, and one scan per message would take minutes.
 */
export function findObserver(
  { completed, writerOf, readersOf }: LogAnalysis,
  key: Identity,
  value: Identity,
  offset: number,
): readonly Operation[] {
  function containsMessage(byKey: MessagesByKey): boolean {
    const messages = messagesOf(byKey, key) ?? [];
    return messages.some((message) => message.value === value && message.offset === offset);
  }
  const writer = writerOf.get(key)?.get(value);
  if (writer !== undefined && containsMessage(writer.sends)) return [writer.operation];
  const readers = readersOf.get(key)?.get(value) ?? [];
  // Scan the history as a last resort, because `writerOf` records only the last send of each message.
  // Maelstrom's clients never send a message twice, so they never need the scan.
  const observer =
    readers.find(({ polls }) => containsMessage(polls)) ??
    completed.find(({ sends }) => containsMessage(sends));
  return observer === undefined ? [] : [observer.operation];
}
