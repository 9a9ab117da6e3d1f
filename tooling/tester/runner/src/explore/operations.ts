/** The default scenario of each workload: a few operations, enough to make two nodes conflict. */
import type { Workload } from "@gossip-glomers/engine";

const PAIR_INTERVAL_MS = 150;
const GAP_IN_PAIR_MS = 10;

/**
 * Returns a script that sends the operations in pairs. It pauses after each pair, so that timers can fire.
 */
export function buildDefaultScript(workload: Workload, nodeCount: number): readonly string[] {
  return workload.listConflictingOperations(nodeCount).map((operation, index) => {
    const timeMs = PAIR_INTERVAL_MS * Math.floor(index / 2) + GAP_IN_PAIR_MS * (index % 2);
    return `${timeMs}ms n${index % nodeCount} ${operation}`;
  });
}
