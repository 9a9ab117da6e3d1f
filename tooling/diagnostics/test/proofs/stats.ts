/** Proofs of the claims about operations that never succeed. */
import type { STATS_CLAIMS } from "../../src/stats/claims.ts";
import type { ProofsOf } from "./proof.ts";
import { isClient, listCompletions, wasDelivered } from "./raw-trace.ts";

export const STATS_PROOFS: ProofsOf<typeof STATS_CLAIMS> = {
  "attempts-found-node-down": ({ name, count }, raw) => {
    const dropped = new Set<number | undefined>(
      raw.events.flatMap((event) => (event.kind === "drop" && event.reason === "down" ? event.id : [])),
    );
    const attempts = listCompletions(raw).filter(({ op }) => op.f === name);
    return attempts.filter(({ request }) => dropped.has(request)).length === count;
  },
  "type-rejected": ({ type, code, count, total }, raw) => {
    const requests = raw.messages.filter(
      (message) => isClient(message.src) && message.body.type === type && wasDelivered(message),
    );
    const rejected = requests.filter(({ src, body }) =>
      raw.to(src).some((reply) => reply.body.in_reply_to === body.msg_id && reply.body.code === code),
    );
    return requests.length === total && rejected.length === count;
  },
};
