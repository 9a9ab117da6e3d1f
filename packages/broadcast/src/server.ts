/**
 * Challenge 3: reliable broadcast by anti-entropy gossip over a star, with batching.
 *
 * A node saves a value in its journal, replies to the client, and sends the value to the hub, which is the first
 * node. The hub collects values for a moment and sends each node one batch, so the cost per value falls as the
 * load rises. Nodes keep track of each other's version vectors, from which they see what to send or resend.
 * If the hub is unreachable, another node takes over.
 *
 * `parts/cumulative-acks.ts` shows the batching in one file, and `parts/anti-entropy.ts` the version vectors.
 * Challenge 6 needs the same algorithm, so it lives in `GossipLog`. This file makes each value an entry of that
 * log, and chooses the trade-off between latency and messages.
 *
 * To follow a value to another node, read three files in `packages/protocol/src/gossip/`:
 *
 * 1. `gossip-log.ts` assembles the log, and lists the calls on the value's path.
 * 2. `replicator.ts` sends the value to the hub, and from there to the other nodes.
 * 3. `replica.ts` saves the value on each node, and passes it to `GrowOnlySet.apply`.
 *
 * `hub-failover.ts`, in the same folder, has the two rules by which the nodes replace an unreachable hub.
 */
import { broadcast, type Json, type Node, type NodeSetup } from "@gossip-glomers/protocol";
import { GossipLog, type GossipLogOptions } from "@gossip-glomers/protocol/gossip";
import { GrowOnlySet } from "./grow-only-set.ts";
import type { BroadcastOptions } from "./options.ts";

/**
 * The times below are the longest that a value travels, with 100 ms of latency and no faults. Maelstrom's
 * stable latency is lower: it ends at the last read that misses the value, not at the value's arrival.
 */
export const PROFILES: Readonly<Record<BroadcastOptions["profile"], GossipLogOptions>> = {
  // Challenge 3d allows 600 ms. A value goes to the hub immediately (100 ms), waits for its batch (230 ms)
  // and goes out to all nodes (100 ms), which leaves 170 ms for a busy machine. Acknowledgements are not
  // urgent: they travel with the node's next value, or in the next round.
  //
  // The delay must clearly exceed two hops. Maelstrom queues a client's request behind a batch that is on its
  // way, so many values reach the hub two hops after a flush. With 200 ms, they would just miss the next one.
  quick: { intervalMs: 2_000, batchDelayMs: 230 },
  // Challenge 3e allows 2 s, with a median of 1 s. Values wait for the next round, too, so a round costs one
  // message from each node to the hub and one back, however many values there are. A value waits up to
  // 1,300 ms for the round. The hub forwards it about 160 ms later, and one hop follows: 1,560 ms in all.
  frugal: { intervalMs: 1_300 },
};

export function createFinalServer({ profile }: BroadcastOptions): NodeSetup {
  return (node) => node.onInit(() => serveBroadcast(node, PROFILES[profile]));
}

export function serveBroadcast(node: Node, logOptions: GossipLogOptions): void {
  const messages = new GrowOnlySet();
  const log = new GossipLog<Json>(node, logOptions, messages);

  node.serve(broadcast, {
    topology() {
      // The suggested topology is ignored: a star needs two hops, and Maelstrom's grid of 25 up to eight.
      // But this first request shows that all nodes are running, so gossip can begin. A restarted
      // node may get no topology, and then starts gossiping by itself.
      log.start();
    },
    broadcast({ message }) {
      // A repeated value needs no second entry. Its first entry is in this node's journal, and this node passes
      // on every entry that it has, whoever wrote it.
      if (!messages.has(message)) log.append(message);
    },
    read() {
      return { messages: messages.values };
    },
  });
}
