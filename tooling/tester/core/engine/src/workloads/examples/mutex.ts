/** One lock, as in Knossos' `mutex` model. Acquiring it does not wait: it fails if the lock is held. */
import { defineWorkload } from "../define/index.ts";

export default defineWorkload({
  name: "mutex",
  messages: {
    acquire: { errors: { locked: 22 } },
    release: { errors: { unlocked: 22 } },
  },
  generate({ last }) {
    // After a timeout, the client may hold the lock. Release it, or it could stay locked forever.
    const mayHoldLock = last?.type === "acquire" ? last.outcome !== "fail" : last?.outcome === "info";
    // A release that failed for an undeclared reason had no effect, so it is repeated.
    const mustRetry = last?.type === "release" && last.outcome === "fail" && last.error === undefined;
    return { type: mayHoldLock || mustRetry ? "release" : "acquire" };
  },
  model: {
    initial: { isLocked: false },
    step: {
      acquire: ({ isLocked }) => (isLocked ? { error: "locked" } : { state: { isLocked: true } }),
      release: ({ isLocked }) => (isLocked ? { state: { isLocked: false } } : { error: "unlocked" }),
    },
  },
});
