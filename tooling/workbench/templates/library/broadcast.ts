/** A node for Maelstrom's workload broadcast. */
import { broadcast, type Json, message, type Node } from "@gossip-glomers/protocol";

const gossip = message<{ value: Json }>("gossip");

/** Sets up one node. Keep its state in here: in a test that calls `simulate`, the nodes share this module. */
export function server(node: Node): void {
  const messages: Json[] = [];

  node.serve(broadcast, {
    broadcast({ message: value }) {
      messages.push(value);
      for (const peer of node.peers) node.send(peer, gossip, { value });
    },
    read: () => ({ messages: [...messages] }),
    topology() {},
  });
  node.on(gossip, ({ value }) => messages.push(value));
}
