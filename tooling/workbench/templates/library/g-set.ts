/** A node for Maelstrom's workload g-set. */
import { gSet, type Json, message, type Node } from "@gossip-glomers/protocol";

const gossip = message<{ element: Json }>("gossip");

/** Sets up one node. Keep its state in here: in a test that calls `simulate`, the nodes share this module. */
export function server(node: Node): void {
  const elements: Json[] = [];

  node.serve(gSet, {
    add({ element }) {
      elements.push(element);
      for (const peer of node.peers) node.send(peer, gossip, { element });
    },
    read: () => ({ value: [...elements] }),
  });
  node.on(gossip, ({ element }) => elements.push(element));
}
