#!/usr/bin/env node
/** A node for Maelstrom's workload txn-rw-register. */
import { serve } from "./maelstrom.ts";

const store = new Map<number, unknown>();

serve({
  txn: ({ txn }: { txn: [f: string, key: number, value: unknown][] }) => ({
    type: "txn_ok",
    txn: txn.map(([f, key, value]) => {
      if (f === "r") return [f, key, store.get(key) ?? null];
      store.set(key, value);
      return [f, key, value];
    }),
  }),
});
