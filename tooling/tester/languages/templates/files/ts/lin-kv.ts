#!/usr/bin/env node
/** A node for Maelstrom's workload lin-kv. */
import { serve } from "./maelstrom.ts";

const store = new Map<number, unknown>();
const missing = { type: "error", code: 20, text: "no such key" };

serve({
  read: ({ key }: { key: number }) => (store.has(key) ? { type: "read_ok", value: store.get(key) } : missing),
  write({ key, value }: { key: number; value: unknown }) {
    store.set(key, value);
    return { type: "write_ok" };
  },
  cas({ key, from, to }: { key: number; from: unknown; to: unknown }) {
    if (!store.has(key)) return missing;
    if (store.get(key) !== from) return { type: "error", code: 22, text: "it has another value" };
    store.set(key, to);
    return { type: "cas_ok" };
  },
});
