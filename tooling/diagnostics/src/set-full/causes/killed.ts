/** Recognises a node that was killed while the value was only in its memory. */

import { explainRestart } from "../../causes/restart.ts";
import type { TracePosition } from "../../evidence/journal.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import { phrase } from "../../wording/phrase.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/**
 * Returns undefined unless the node was killed between the two positions. The caller states before these claims
 * what the node had, and adds the site.
 */
export function explainKill(
  { run, journal }: ValueFlow,
  node: string,
  since: TracePosition,
  until: TracePosition,
): Omit<MissingValueCause, "site"> | undefined {
  const restart = explainRestart(run, node, journal.timeAt(since), journal.timeAt(until));
  if (restart === undefined) return undefined;
  const { claims, faultSteps = [] } = restart;
  const steps = faultSteps.map((step) => (step.role === "killed" ? { ...step, isGuilty: true } : step));
  // A set has a remedy that a register lacks: any peer's copy can be merged back in.
  return { claims, advice: phrase("advice-restart-empties-memory"), steps };
}
