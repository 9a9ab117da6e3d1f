#!/usr/bin/env node
/** A node for Maelstrom's workload unique-ids. */
import { node, serve } from "./maelstrom.mjs";

let count = 0;

serve({
  generate() {
    count += 1;
    return { type: "generate_ok", id: `${node.id}-${count}` };
  },
});
