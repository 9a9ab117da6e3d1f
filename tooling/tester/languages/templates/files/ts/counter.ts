#!/usr/bin/env node
/** A node for Maelstrom's workloads g-counter and pn-counter. */
import { node, send, serve } from "./maelstrom.ts";

let total = 0;

serve({
  add({ delta }: { delta: number }) {
    total += delta;
    for (const peer of node.peers) send(peer, { type: "gossip", delta });
    return { type: "add_ok" };
  },
  gossip({ delta }: { delta: number }) {
    total += delta;
  },
  read: () => ({ type: "read_ok", value: total }),
});
