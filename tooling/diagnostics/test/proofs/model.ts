/** Proofs of the claims about a model's history. */
import type { MODEL_CLAIMS } from "../../src/model/claims.ts";
import type { ProofsOf } from "./proof.ts";

export const MODEL_PROOFS: ProofsOf<typeof MODEL_CLAIMS> = {
  "message-delivered-twice": (claim, raw) => {
    const { src, dest, body, arrivalPositions } = raw.lastCited(claim);
    return (
      src === claim.from &&
      dest === claim.to &&
      (body.type ?? "") === claim.type &&
      arrivalPositions.length > 1
    );
  },
};
