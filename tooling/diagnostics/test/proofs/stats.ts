/** Proofs of the claims about operations that never succeed. */
import type { STATS_CLAIMS } from "../../src/stats/claims.ts";
import type { ProofsOf } from "./proof.ts";
import { listCompletions } from "./raw-trace.ts";

export const STATS_PROOFS: ProofsOf<typeof STATS_CLAIMS> = {
  "attempts-found-node-down": ({ name, count }, raw) => {
    const dropped = new Set<number | undefined>(
      raw.events.flatMap((event) => (event.kind === "drop" && event.reason === "down" ? event.id : [])),
    );
    const attempts = listCompletions(raw).filter(({ op }) => op.f === name);
    return attempts.filter(({ request }) => dropped.has(request)).length === count;
  },
};
