/**
 * Challenge 6: totally available transactions over last-write-wins registers, replicated by causal broadcast.
 *
 * Every node has a replica of all registers. It executes a transaction on that replica in one synchronous
 * step and replies without contacting another node, so both sides of a partition keep serving clients. These
 * are highly available transactions in the sense of Bailis et al. (2013).
 *
 * A transaction's writes are buffered, and committed as a single entry of a `GossipLog`. That gives:
 *
 * - Read committed: only a transaction's final writes leave its buffer, and transactions never abort.
 * - Atomic visibility: a replica applies an entry in one step, so readers see all its writes or none.
 * - Causal consistency: the log delivers an entry after those that its writer had seen. This holds for a
 *   sticky client, one that stays with its node, as Maelstrom's do. Another node may not have its writes yet.
 * - Durability: the log's journal is saved before the reply leaves, and replayed after a restart.
 * - Convergence: all replicas resolve concurrent writes alike. See `registers.ts`.
 */
import { type Node, txnRwRegister } from "@gossip-glomers/protocol";
import { GossipLog } from "@gossip-glomers/protocol/gossip";
import { assertInvariant } from "@gossip-glomers/protocol/toolkit";
import type { Registers, WriteSet } from "./registers.ts";

export function serveTransactions(node: Node, registers: Registers, intervalMs: number): void {
  const log = new GossipLog<WriteSet>(node, { intervalMs }, registers);

  /** The log saves the entry and applies it to `registers` now, and replicates it later. */
  function commit(writeSet: WriteSet): void {
    const latestSeen = registers.latestTimestamp;
    const timestamp = log.append(writeSet);
    // With a lower timestamp, the node would acknowledge writes that the registers have ignored.
    assertInvariant(node, timestamp > latestSeen, "a commit beats every write that its node has seen");
  }

  node.serve(txnRwRegister, {
    txn({ txn }) {
      const { results, writeSet } = registers.execute(txn);
      if (writeSet.length > 0) commit(writeSet);
      return { txn: results };
    },
  });
}
