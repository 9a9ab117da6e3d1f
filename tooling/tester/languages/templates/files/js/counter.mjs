#!/usr/bin/env node
/** A node for Maelstrom's workloads g-counter and pn-counter. */
import { node, send, serve } from "./maelstrom.mjs";

let total = 0;

serve({
  add({ delta }) {
    total += delta;
    for (const peer of node.peers) send(peer, { type: "gossip", delta });
    return { type: "add_ok" };
  },
  gossip({ delta }) {
    total += delta;
  },
  read: () => ({ type: "read_ok", value: total }),
});
