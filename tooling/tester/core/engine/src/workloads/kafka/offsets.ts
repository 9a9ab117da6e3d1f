/** Extracts offsets from completed sends and polls, and tracks which of them are still unread. */
import { type Datum, isVector, type Operation } from "@gossip-glomers/trace";

/** Nodes in other languages may use offsets beyond 2^53. */
export type Offset = number | bigint;

/** One offset per key. */
export type Offsets = ReadonlyMap<string, Offset>;

const NO_OFFSETS: Offsets = new Map();

/** Returns the offset of an acknowledged send, `[[:send K [O M]]]`. Other operations have none. */
export function getSentOffsets({ type, f, value }: Operation): Offsets {
  if (type !== "ok" || f !== "send") return NO_OFFSETS;
  const [key = null, entry = null] = getArguments(value);
  return findHighestOffsets([[key, [entry]]]);
}

/**
 * Returns the highest offsets of a completed poll, `[[:poll {K [[O M] …] …}]]`. Other operations have none.
 */
export function getPolledOffsets({ type, f, value }: Operation): Offsets {
  if (type !== "ok" || f !== "poll") return NO_OFFSETS;
  const [logs] = getArguments(value);
  return findHighestOffsets(logs instanceof Map ? logs : []);
}

/** Returns the highest offset among each key's entries, `[[O M] …]`. Keys without entries are omitted. */
export function findHighestOffsets(logs: Iterable<readonly [key: Datum, entries: Datum]>): Offsets {
  const highest = new Map<string, Offset>();
  for (const [key, entries] of logs) {
    if (typeof key !== "string" || !isVector(entries)) continue;
    for (const entry of entries) {
      const offset = isVector(entry) ? entry[0] : undefined;
      if (typeof offset === "number" || typeof offset === "bigint") raiseOffset(highest, key, offset);
    }
  }
  return highest;
}

/** Returns each key's highest offset in any completed send or poll. */
export function findKnownOffsets(history: readonly Operation[]): Offsets {
  const highest = new Map<string, Offset>();
  for (const operation of history) {
    for (const [key, offset] of getSentOffsets(operation)) raiseOffset(highest, key, offset);
    for (const [key, offset] of getPolledOffsets(operation)) raiseOffset(highest, key, offset);
  }
  return highest;
}

/**
 * Updates the unread offsets after an operation. An acknowledged send raises its key's offset, and a poll
 * removes the keys that it has caught up on. If neither applies, returns the same map.
 */
export function updateUnread(unread: Offsets, operation: Operation): Offsets {
  const sent = getSentOffsets(operation);
  if (sent.size === 0) return withoutReached(unread, getPolledOffsets(operation));
  const updated = new Map(unread);
  for (const [key, offset] of sent) raiseOffset(updated, key, offset);
  return updated;
}

/** Removes the targets that a poll has reached. Returns the same map if it has reached none. */
export function withoutReached(targets: Offsets, polled: Offsets): Offsets {
  const reached = [...polled].filter(([key, offset]) => (targets.get(key) ?? Infinity) <= offset);
  // Avoid copying the map. It may contain hundreds of targets, and most polls reach none of them.
  if (reached.length === 0) return targets;
  const remaining = new Map(targets);
  for (const [key] of reached) remaining.delete(key);
  return remaining;
}

/** Sets a key's offset, unless it already has a higher one. */
export function raiseOffset(offsets: Map<string, Offset>, key: string, offset: Offset): void {
  const current = offsets.get(key);
  if (current === undefined || current < offset) offsets.set(key, offset);
}

export function incrementOffset(offset: Offset): Offset {
  return typeof offset === "number" && Number.isSafeInteger(offset + 1) ? offset + 1 : BigInt(offset) + 1n;
}

/** Returns the arguments of a value's single micro-operation: `[[:send K M]]` → K and M. */
export function getArguments(value: Datum): readonly Datum[] {
  const [microOperation] = isVector(value) ? value : [];
  return isVector(microOperation) ? microOperation.slice(1) : [];
}
