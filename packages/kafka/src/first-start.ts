/**
 * Tells a node's first start from a restart, by a marker in lin-kv, much as Kafka's brokers register in
 * ZooKeeper.
 *
 * A restarted node must hear from all others before it assigns an offset. A new one must not wait, or a
 * cluster that starts in a partition would refuse every send. With an empty memory the two look alike, and no
 * timeout can tell them apart. But lin-kv outlives the nodes, and partitions do not cut it off.
 *
 * Invariant: a node assigns no offset before its marker is stored. So the incarnation that creates the marker
 * knows that no earlier one has assigned any.
 */
import { linKv } from "@gossip-glomers/kv-client";
import { isRpcError, type Node } from "@gossip-glomers/protocol";

/** Resolves once this node's marker is stored, to true if this incarnation has stored it. */
export async function registerStart(node: Node): Promise<boolean> {
  // In unit tests, the runtime supplies the answer, because lin-kv exists only if the test attaches it.
  if (node.runtime.isFirstStart !== undefined) return node.runtime.isFirstStart;

  const markers = linKv<number>(node, { deadlineMs: Number.POSITIVE_INFINITY });
  const key = `kafka/started/${node.id}`;
  try {
    // The value is random, so after a lost reply a read shows whose marker it is.
    return await markers.createIfAbsent(key, node.runtime.random(), { distinct: true });
  } catch (error) {
    if (!isRpcError(error)) throw error;
    // Check that the call timed out and then found another marker. Otherwise, this read fails too.
    await markers.read(key);
    return false;
  }
}
