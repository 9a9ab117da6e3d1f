#!/usr/bin/env node
/** A node for Maelstrom's workload txn-list-append. */
import { serve } from "./maelstrom.mjs";

const store = new Map();

serve({
  txn: ({ txn }) => ({
    type: "txn_ok",
    txn: txn.map(([f, key, value]) => {
      if (f === "r") return [f, key, store.get(key) ?? null];
      store.set(key, [...(store.get(key) ?? []), value]);
      return [f, key, value];
    }),
  }),
});
