/**
 * Several registers that a transaction reads and writes atomically, as in Knossos' `multi-register` model. A
 * transaction is a list of `["read", key, null]` and `["write", key, value]`. The reply fills in the reads.
 * Every register holds 0 at first.
 */
import { defineWorkload, type Json, t } from "../define/index.ts";

const KEYS = ["x", "y", "z"];
const INITIAL_VALUE = 0;
const VALUE_COUNT = 5;

const transaction = t.list(t.tuple(t.oneOf("read", "write"), t.json, t.json));

export default defineWorkload({
  name: "multi-register",
  messages: {
    txn: { request: { txn: transaction }, reply: { txn: transaction } },
  },
  generate({ random }) {
    const keys = random.shuffle(KEYS).slice(0, 1 + random.integer(KEYS.length));
    return {
      type: "txn",
      txn: keys.map((key) =>
        random.float() < 0.5 ? ["read", key, null] : ["write", key, random.integer(VALUE_COUNT)],
      ),
    };
  },
  model: {
    initial: new Map<string, Json>(),
    step: {
      txn(before, { txn }) {
        const registers = new Map(before);
        const results = txn.map(([f, key, value]) => {
          const name = typeof key === "string" ? key : JSON.stringify(key);
          if (f === "write") registers.set(name, value);
          const current = registers.get(name);
          return [f, key, current === undefined ? INITIAL_VALUE : current] as const;
        });
        return { state: registers, reply: { txn: results } };
      },
    },
  },
});
