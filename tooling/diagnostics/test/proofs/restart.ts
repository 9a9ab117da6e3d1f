/** Proofs of the claims about a node that lost its state. */
import type { RESTART_CLAIMS } from "../../src/causes/restart-claims.ts";
import { wasKilledAt } from "./kills.ts";
import { listFaults } from "./node-output.ts";
import type { ProofsOf } from "./proof.ts";

export const RESTART_PROOFS: ProofsOf<typeof RESTART_CLAIMS> = {
  "killed-in-between": ({ node, at }, raw) => {
    const hasExited = listFaults(raw, node, "exited").some((exit) => exit.at === at);
    return hasExited || wasKilledAt(raw, node, at);
  },
};
