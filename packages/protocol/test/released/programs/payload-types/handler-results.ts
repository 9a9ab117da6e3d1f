// Holds since release 0f13afb5a.

import type { HandlerResult } from "@gossip-glomers/protocol";

export function readTerm(result: HandlerResult<{ term?: number }>): number | undefined {
  if (typeof result !== "object" || result === null || "has" in result) return undefined;
  return result.term;
}
