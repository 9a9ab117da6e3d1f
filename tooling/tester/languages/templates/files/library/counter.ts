/** A node for Maelstrom's workloads g-counter and pn-counter, which have the same messages. */
import { gCounter, message, type Node } from "@gossip-glomers/protocol";

const gossip = message<{ delta: number }>("gossip");

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  let total = 0;

  node.serve(gCounter, {
    add({ delta }) {
      total += delta;
      for (const peer of node.peers) node.send(peer, gossip, { delta });
    },
    read: () => ({ value: total }),
  });
  node.on(gossip, ({ delta }) => {
    total += delta;
  });
}
