/** A node for Maelstrom's workload broadcast. */
import { broadcast, message, type Node, narrowValues } from "@gossip-glomers/protocol";

// Maelstrom sends only numbers, so narrow the type from JSON to number. Any other value gets an error reply.
const workload = narrowValues(broadcast, (value) => typeof value === "number");
const gossip = message<{ value: number }>("gossip");

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  const messages: number[] = [];

  node.serve(workload, {
    broadcast({ message: value }) {
      messages.push(value);
      for (const peer of node.peers) node.send(peer, gossip, { value });
    },
    read: () => ({ messages: [...messages] }),
    topology() {},
  });
  node.on(gossip, ({ value }) => messages.push(value));
}
