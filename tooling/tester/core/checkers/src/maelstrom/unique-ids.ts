/**
 * Selects our verdict or Maelstrom's for the unique-ids workload. If two ids cannot be compared, Maelstrom's
 * checker throws and its verdict is unknown.
 */

import type { Run } from "@gossip-glomers/trace";
import type { CheckOptions } from "../run/check-options.ts";
import { checkUniqueness, type UniqueIdsAnalysis } from "../unique-ids/unique-ids.ts";
import { selectVerdict, type Verdict } from "../verdict.ts";

export function checkUniqueIds(run: Run, { maelstromCompat }: CheckOptions): Verdict<UniqueIdsAnalysis> {
  const definition = checkUniqueness(run);
  const { analysis } = definition;
  if (analysis.incomparable === null) return definition;
  const result = { error: "the ids cannot be compared with each other" };
  return selectVerdict({ definition, maelstrom: { valid: "unknown", result, analysis } }, maelstromCompat);
}
