/** A node for Maelstrom's workload g-set. */
import { gSet, message, type Node, narrowValues } from "@gossip-glomers/protocol";

// The workload allows any JSON, but Maelstrom sends only numbers. Any other element gets an error reply.
const workload = narrowValues(gSet, (element) => typeof element === "number");
const gossip = message<{ element: number }>("gossip");

/** Sets up one node. Keep its state inside this function: in unit tests, nodes share module-level variables. */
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
