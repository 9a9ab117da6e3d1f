/**
 * Decides how long a node may lag behind the others before stale-polls.ts and stale-commits.ts warn of it.
 */
import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { findMaxLatency } from "../evidence/latency.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";

/** Nodes usually gossip several times a second, so this leaves room for one that saves messages. */
const SLOW_GOSSIP_ROUND_NS: Nanoseconds = 3e9;

/** Five round trips: enough to forward an update, store it in a service, and fetch it from there. */
const MAX_HOPS = 10;

/**
 * Estimates generously how long an update may take to reach every node: a slow gossip round, plus several of
 * the run's longest network delays. Returns null for a run with faults, in which any delay is excusable.
 */
export function estimateSettlingTime(run: Run): Nanoseconds | null {
  const hasFaults = run.drops.size > 0 || allFaultSteps(run).length > 0;
  return hasFaults ? null : SLOW_GOSSIP_ROUND_NS + MAX_HOPS * findMaxLatency(run);
}
