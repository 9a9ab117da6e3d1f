/** Proofs of the claims about a node that lost its state. */
import type { RESTART_CLAIMS } from "../../src/causes/restart-claims.ts";
import type { ProofsOf } from "./proof.ts";

export const RESTART_PROOFS: ProofsOf<typeof RESTART_CLAIMS> = {
  "killed-in-between": ({ node, at }, raw) =>
    raw.events.some((event) => {
      if (event.kind === "fault")
        return event.fault.fault === "exited" && event.node === node && event.at === at;
      if (event.kind !== "op" || event.op.f !== "kill") return false;
      return event.op.time === at && event.op.value instanceof Map && event.op.value.has(node);
    }),
};
