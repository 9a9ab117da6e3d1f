#!/usr/bin/env node
/** A node for Maelstrom's workload kafka. */
import { serve } from "./maelstrom.mjs";

/** The offset of a message is its index. */
const logs = new Map();
const committed = new Map();

serve({
  send({ key, msg }) {
    const log = logs.get(key) ?? [];
    logs.set(key, log);
    return { type: "send_ok", offset: log.push(msg) - 1 };
  },
  poll({ offsets }) {
    const msgs = {};
    for (const [key, first] of Object.entries(offsets)) {
      const log = logs.get(key);
      if (log) msgs[key] = log.slice(first).map((msg, index) => [first + index, msg]);
    }
    return { type: "poll_ok", msgs };
  },
  commit_offsets({ offsets }) {
    for (const [key, offset] of Object.entries(offsets)) committed.set(key, offset);
    return { type: "commit_offsets_ok" };
  },
  list_committed_offsets({ keys }) {
    const known = keys.filter((key) => committed.has(key)).map((key) => [key, committed.get(key)]);
    return { type: "list_committed_offsets_ok", offsets: Object.fromEntries(known) };
  },
});
