#!/usr/bin/env node
/** A node for Maelstrom's workload kafka. */
import { serve } from "./maelstrom.ts";

/** The offset of a message is its index. */
const logs = new Map<string, unknown[]>();
const committed = new Map<string, number>();

serve({
  send({ key, msg }: { key: string; msg: unknown }) {
    const log = logs.get(key) ?? [];
    logs.set(key, log);
    return { type: "send_ok", offset: log.push(msg) - 1 };
  },
  poll({ offsets }: { offsets: Record<string, number> }) {
    const msgs: Record<string, unknown[]> = {};
    for (const [key, first] of Object.entries(offsets)) {
      const log = logs.get(key);
      if (log) msgs[key] = log.slice(first).map((msg, index) => [first + index, msg]);
    }
    return { type: "poll_ok", msgs };
  },
  commit_offsets({ offsets }: { offsets: Record<string, number> }) {
    for (const [key, offset] of Object.entries(offsets)) committed.set(key, offset);
    return { type: "commit_offsets_ok" };
  },
  list_committed_offsets({ keys }: { keys: string[] }) {
    const known = keys.filter((key) => committed.has(key)).map((key) => [key, committed.get(key)]);
    return { type: "list_committed_offsets_ok", offsets: Object.fromEntries(known) };
  },
});
