/**
 * Recognises a node that was killed while the value was only in its memory.
 *
 *     c1 → n0   broadcast   message 5
 *     (n0 is killed, and restarts)
 *     n0 → c1   read_ok     messages []
 *
 * A kill at just any time proves nothing. So each recogniser that calls this one names the interval in which
 * the node should have kept or sent the value.
 */

import type { TracePosition } from "@gossip-glomers/history";
import { explainRestart } from "../../causes/restart.ts";
import type { ValueFlow } from "../../evidence/value-flow.ts";
import { phrase } from "../../wording/phrase.ts";
import type { CauseWithoutSite } from "./missing-value-cause.ts";

/**
 * Returns undefined unless the node was killed between the two positions. The caller states before these
 * claims what the node had, and adds the site.
 */
export function explainKill(
  { run, journal }: ValueFlow,
  node: string,
  since: TracePosition,
  until: TracePosition,
): CauseWithoutSite | undefined {
  const restart = explainRestart(run, node, journal.timeAt(since), journal.timeAt(until));
  if (restart === undefined) return undefined;
  const { claims, faultSteps = [] } = restart;
  // The kill comes first, and then the restart.
  const steps = faultSteps.map((step, index) => (index === 0 ? { ...step, isGuilty: true } : step));
  // A set has a remedy that a register lacks: any peer's copy can be merged back in.
  return { claims, advice: phrase("advice-restart-empties-memory"), steps };
}
