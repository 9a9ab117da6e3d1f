/** The default scenario of each workload: a few operations, enough to make two nodes conflict. */
import type { Workload } from "@gossip-glomers/engine";

/**
 * Returns a script that sends the operations in pairs. It pauses after each pair, so that timers can fire.
 */
export function defaultScript(workload: Workload, nodeCount: number): readonly string[] {
  return workload.listConflictingOperations(nodeCount).map((operation, index) => {
    const timeMs = 150 * Math.floor(index / 2) + 10 * (index % 2);
    return `${timeMs}ms n${index % nodeCount} ${operation}`;
  });
}
