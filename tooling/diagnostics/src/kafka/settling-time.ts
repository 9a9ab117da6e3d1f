import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { allFaultSteps } from "../steps/fault-steps.ts";

const SLOW_GOSSIP_ROUND_NS: Nanoseconds = 3e9;
const MAX_HOPS = 10;

/**
 * Estimates generously how long an update may take to reach every node: a slow gossip round, plus several of
 * the run's longest network delays. Returns null for a run with faults, in which any delay is excusable.
 */
export function estimateSettlingTime(run: Run): Nanoseconds | null {
  if (run.drops.size > 0 || allFaultSteps(run).length > 0) return null;
  let longestDelay = 0;
  for (const { id, at } of run.messages.values())
    longestDelay = Math.max(longestDelay, (run.deliveries.get(id) ?? at) - at);
  return SLOW_GOSSIP_ROUND_NS + MAX_HOPS * longestDelay;
}
