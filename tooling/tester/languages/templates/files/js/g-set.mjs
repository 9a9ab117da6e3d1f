#!/usr/bin/env node
/** A node for Maelstrom's workload g-set. */
import { node, send, serve } from "./maelstrom.mjs";

const elements = [];

serve({
  add({ element }) {
    elements.push(element);
    for (const peer of node.peers) send(peer, { type: "gossip", element });
    return { type: "add_ok" };
  },
  gossip({ element }) {
    elements.push(element);
  },
  read: () => ({ type: "read_ok", value: elements }),
});
