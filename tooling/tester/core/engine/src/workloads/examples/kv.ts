/** A key-value store of strings with get, put and append, as in Porcupine's tests. A missing key reads as "". */
import { defineWorkload, t } from "../define/index.ts";

/** Keys are replaced now and then, which keeps their values short and their histories quick to check. */
const REQUESTS_PER_KEY_SET = 100;
const KEYS_IN_USE = 3;

export default defineWorkload({
  name: "kv",
  messages: {
    get: { request: { key: t.string }, reply: { value: t.string }, readOnly: true },
    put: { request: { key: t.string, value: t.string } },
    append: { request: { key: t.string, value: t.string } },
  },
  generate({ random, index }) {
    const firstKey = KEYS_IN_USE * Math.floor(index / REQUESTS_PER_KEY_SET);
    const key = `k${firstKey + random.integer(KEYS_IN_USE)}`;
    const type = random.choice(["get", "get", "put", "append"]);
    return type === "get" ? { type, key } : { type, key, value: `${index};` };
  },
  model: {
    initial: "",
    key: ({ key }) => key,
    leadsTo: (text, { value }) => value.startsWith(text),
    step: {
      get: (value) => ({ reply: { value } }),
      put: (_, { value }) => ({ state: value }),
      append: (text, { value }) => ({ state: text + value }),
    },
  },
});
