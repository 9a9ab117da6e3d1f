/** Linearizable read/write registers. Unlike `lin-kv`, this workload has no `cas`, which requires consensus. */
import { defineWorkload, t } from "glomers/workload";

/** Clients move on to a new key regularly, because short histories are much faster to check. */
const REQUESTS_PER_KEY = 30;

// biome-ignore lint/style/noDefaultExport: glomers loads a workload from the file's default export.
export default defineWorkload({
  name: "register",
  messages: {
    read: { request: { key: t.integer }, reply: { value: t.nullable(t.integer) }, readOnly: true },
    write: { request: { key: t.integer, value: t.integer } },
  },
  generate({ random, index }) {
    const key = Math.floor(index / REQUESTS_PER_KEY);
    return random.float() < 0.5 ? { type: "read", key } : { type: "write", key, value: index };
  },
  model: {
    key: ({ key }) => key,
    initial: { value: null as number | null },
    step: {
      read: ({ value }) => ({ reply: { value } }),
      write: (_, { value }) => ({ state: { value } }),
    },
  },
});
