/** A node for Maelstrom's workload g-set. */
import { gSet, message, type Node, narrowValues } from "@gossip-glomers/protocol";

// Maelstrom sends only numbers, so narrow the type from JSON to number. Any other element gets an error reply.
const workload = narrowValues(gSet, (element) => typeof element === "number");
const gossip = message<{ element: number }>("gossip");

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  const elements: number[] = [];

  node.serve(workload, {
    add({ element }) {
      elements.push(element);
      for (const peer of node.peers) node.send(peer, gossip, { element });
    },
    read: () => ({ value: [...elements] }),
  });
  node.on(gossip, ({ element }) => elements.push(element));
}
