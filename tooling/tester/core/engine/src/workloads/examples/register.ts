/** One register with read, write and compare-and-set, which holds 0 at first. */
import { defineWorkload, t } from "../define/index.ts";

const INITIAL_VALUE = 0;
/** We use only a few values, so that a random compare-and-set sometimes succeeds. */
const VALUE_COUNT = 5;

export default defineWorkload({
  name: "register",
  messages: {
    read: { reply: { value: t.nullable(t.integer) }, readOnly: true },
    write: { request: { value: t.integer } },
    cas: { request: { from: t.integer, to: t.integer }, errors: { mismatch: 22 } },
  },
  generate({ random }) {
    const type = random.choice(["read", "read", "write", "cas"]);
    if (type === "read") return { type };
    if (type === "write") return { type, value: random.integer(VALUE_COUNT) };
    return { type, from: random.integer(VALUE_COUNT), to: random.integer(VALUE_COUNT) };
  },
  model: {
    initial: INITIAL_VALUE as number,
    step: {
      read: (value) => ({ reply: { value } }),
      write: (_, { value }) => ({ state: value }),
      cas: (value, { from, to }) => (value === from ? { state: to } : { error: "mismatch" }),
    },
  },
});
