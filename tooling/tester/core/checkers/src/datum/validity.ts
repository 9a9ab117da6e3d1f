import { type Datum, keyword } from "@gossip-glomers/trace";
import type { Validity } from "../verdict.ts";

/** Returns a validity as it appears in results.edn: `true`, `false` or `:unknown`. */
export function validityDatum(valid: Validity): Datum {
  return valid === "unknown" ? keyword("unknown") : valid;
}
