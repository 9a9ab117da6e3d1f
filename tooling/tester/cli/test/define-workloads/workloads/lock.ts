/** A lock service with owners, as a user would write it. */
import { defineWorkload, t } from "glomers/workload";

export default defineWorkload({
  name: "lock",
  messages: {
    acquire: { request: { lock: t.string, owner: t.integer }, errors: { locked: 22 } },
    release: { request: { lock: t.string, owner: t.integer }, errors: { "not-owner": 22 } },
  },
  generate({ random, client, last }) {
    if (last?.type === "acquire" && last.outcome !== "fail") return { type: "release", ...last.request };
    return { type: "acquire", lock: random.choice(["a", "b"]), owner: client };
  },
  model: {
    initial: null as number | null,
    key: ({ lock }) => lock,
    step: {
      acquire: (holder, { owner }) => (holder === null ? { state: owner } : { error: "locked" }),
      release: (holder, { owner }) => (holder === owner ? { state: null } : { error: "not-owner" }),
    },
  },
});
