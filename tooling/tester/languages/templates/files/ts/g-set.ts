#!/usr/bin/env node
/** A node for Maelstrom's workload g-set. */
import { node, send, serve } from "./maelstrom.ts";

const elements: unknown[] = [];

serve({
  add({ element }: { element: unknown }) {
    elements.push(element);
    for (const peer of node.peers) send(peer, { type: "gossip", element });
    return { type: "add_ok" };
  },
  gossip({ element }: { element: unknown }) {
    elements.push(element);
  },
  read: () => ({ type: "read_ok", value: elements }),
});
