#!/usr/bin/env node
/** A node for Maelstrom's workload broadcast. */
import { node, send, serve } from "./maelstrom.mjs";

const messages = [];

serve({
  broadcast({ message }) {
    messages.push(message);
    for (const peer of node.peers) send(peer, { type: "gossip", message });
    return { type: "broadcast_ok" };
  },
  gossip({ message }) {
    messages.push(message);
  },
  read: () => ({ type: "read_ok", messages }),
  topology: () => ({ type: "topology_ok" }),
});
