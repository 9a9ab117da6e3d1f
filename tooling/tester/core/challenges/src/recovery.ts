/** Locates the recovery period and the final operations in a trace. */
import type { Nanoseconds, OperationEvent, Run } from "@gossip-glomers/trace";

/**
 * Returns the interval between the main phase and the final operations, or 0 to 0 if there are no final
 * operations.
 */
export function findRecovery({ operationEvents }: Run): { from: Nanoseconds; until: Nanoseconds } {
  const operations = [...operationEvents.values()].filter(({ op }) => op.process !== "nemesis");
  const finalIndex = operations.findIndex(isFinal);
  return { from: operations[finalIndex - 1]?.at ?? 0, until: operations[finalIndex]?.at ?? 0 };
}

export function isFinal({ op }: OperationEvent): boolean {
  return op.final === true || op.seekToBeginning === true;
}
