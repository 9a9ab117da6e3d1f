#!/usr/bin/env node
/** A node for Maelstrom's workload broadcast. */
import { node, send, serve } from "./maelstrom.ts";

const messages: unknown[] = [];

serve({
  broadcast({ message }: { message: unknown }) {
    messages.push(message);
    for (const peer of node.peers) send(peer, { type: "gossip", message });
    return { type: "broadcast_ok" };
  },
  gossip({ message }: { message: unknown }) {
    messages.push(message);
  },
  read: () => ({ type: "read_ok", messages }),
  topology: () => ({ type: "topology_ok" }),
});
