/**
 * The low watermark: the timestamp up to which the log is final.
 *
 * Entries arrive out of timestamp order, so a reader who has seen timestamp 4 might never look back for a 3
 * that is still on its way. But the version vector says, for each node, up to which timestamp nothing more
 * will come. The minimum over all nodes is the watermark. This is the stability test of Lamport's replicated
 * state machine (1978): an entry's position is settled once every node has been heard from beyond it.
 *
 * Invariant: the replica has every entry at or below its watermark, and no node will ever write another one
 * there. All nodes therefore agree on the entries, and their order, up to the lower of their watermarks.
 * Only a crash of every node that has an entry can break this: the others then pass its timestamp without it.
 *
 * An idle node would hold the watermark back, so each node gives up its unused timestamps whenever it sees a
 * greater one, like a skip in Mencius (Mao et al. 2008). An unreachable node does hold it back: during a
 * partition, appends succeed but the watermark stalls.
 *
 * A node's number in the vector is thus a promise, and its later incarnations must keep it: `recovery.ts`.
 */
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
