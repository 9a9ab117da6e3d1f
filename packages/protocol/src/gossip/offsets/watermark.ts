/**
 * The low watermark: the timestamp up to which the log is final.
 *
 * Entries arrive out of timestamp order, so a reader who has seen timestamp 4 could miss a 3 that arrives
 * later. For each node, the version vector gives a timestamp up to which all entries have arrived. The
 * minimum over all nodes is the watermark. This is the stability test of Lamport's replicated state machine
 * (1978): an entry's position is final once every node has reported a later timestamp.
 *
 * Invariant: the replica has every entry at or below its watermark, and no node will ever write another entry
 * in that range. Any two nodes therefore agree on the entries and their order, up to the lower of their
 * watermarks. The invariant breaks only if every node that holds an entry crashes. The other nodes'
 * watermarks then advance past the lost entry.
 *
 * An idle node would stall the watermark. To prevent this, a node skips its unused timestamps whenever it
 * sees a greater timestamp, as in Mencius (Mao et al. 2008). An unreachable node still stalls the watermark,
 * although appends keep succeeding during the partition.
 *
 * A node's timestamp in the vector is thus a promise not to write at or below that timestamp. The node must
 * keep this promise after a restart (see `recovery.ts`).
 */
import { covers, type Entry } from "../entries.ts";
import { getNodeId, type VersionVector } from "../version-vector.ts";

/** Computes the watermark of a replica from its version vector. */
export function computeWatermark(version: VersionVector, nodeIds: readonly string[]): number {
  const promises = new Map<string, number>();
  for (const [writer, timestamp] of Object.entries(version)) {
    // A restarted node has one writer ID per start. Use the highest of their timestamps, because a new writer
    // advances only after it has recovered the entries of the earlier ones.
    const nodeId = getNodeId(writer);
    promises.set(nodeId, Math.max(timestamp, promises.get(nodeId) ?? 0));
  }
  return Math.min(...nodeIds.map((nodeId) => promises.get(nodeId) ?? 0));
}

/** Whether a replica at `version` would add one of these sorted entries at or below its watermark. */
export function addsToFinalPrefix(
  entries: readonly Entry<unknown>[],
  version: VersionVector,
  nodeIds: readonly string[],
): boolean {
  const firstNewEntry = entries.find((entry) => !covers(version, entry));
  if (firstNewEntry === undefined) return false;
  const [timestamp] = firstNewEntry;
  return timestamp <= computeWatermark(version, nodeIds);
}
