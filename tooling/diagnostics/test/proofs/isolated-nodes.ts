/** Proof of the claim in src/causes/isolation-claims.ts. */
import type { ISOLATION_CLAIMS } from "../../src/causes/isolation-claims.ts";
import type { ProofsOf } from "./proof.ts";
import { isClient } from "./raw-trace.ts";

export const ISOLATION_PROOFS: ProofsOf<typeof ISOLATION_CLAIMS> = {
  "no-messages-between-nodes": ({ node }, raw) =>
    raw.nodes.includes(node) && raw.messages.every(({ src, dest }) => isClient(src) || isClient(dest)),
};
