/**
 * Explains a wrong total of a counter that the nodes keep in a key-value service.
 *
 * We first sum the service's final values. If the sum is right, the bug is in the read path, and this file
 * examines it. Otherwise the bug is in the update path. Either one write overwrote another (lost-updates.ts),
 * or a node failed to store its clients' adds (unstored-adds.ts).
 */
import { isBetweenNodes, type Run } from "@gossip-glomers/trace";
import { explainReadWithoutServiceCall, explainStaleInput } from "../causes/service-reads.ts";
import { identifyServiceKey, listServiceCalls } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import { listCounterNodes, mayBePartialSum } from "./adds.ts";
import { explainLostCounterUpdate } from "./lost-updates.ts";
import { explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import { getStoredNumber, isNoOpCas, listCounterUpdates } from "./stored-numbers.ts";
import { explainUnstoredAdds } from "./unstored-adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/**
 * Whether the nodes keep the counter in a service. True if they store numbers there. Other service calls
 * count only if the nodes never message each other, because gossiping nodes may use a service for another
 * purpose, such as leader election.
 */
export function isCounterInService(run: Run): boolean {
  if (listCounterUpdates(run).length > 0) return true;
  return listServiceCalls(run).length > 0 && ![...run.messages.values()].some(isBetweenNodes);
}

/** @param isAcceptable whether the adds can sum to a given total */
export function explainStoredCounter(
  run: Run,
  read: WrongRead,
  isAcceptable: (total: number) => boolean,
): Cause | undefined {
  // Check the updates only if they store plain numbers. We cannot sum counts that are embedded in objects or
  // strings.
  const storesPlainNumbers = listCounterUpdates(run).length > 0;
  if (storesPlainNumbers && !isAcceptable(sumStoredNumbers(run))) return explainWrongUpdates(run, read);

  // Stale data can be the cause only if the total is missing some adds.
  if (!mayBePartialSum(run, read.total)) return undefined;
  return (
    explainStaleInput(run, read.operation) ??
    // Blame the node's cache only if we verified above that the service holds the right total.
    (storesPlainNumbers ? explainReadWithoutServiceCall(run, read.operation) : undefined) ??
    explainPartialSum(run, read)
  );
}

function explainWrongUpdates(run: Run, read: WrongRead): Cause | undefined {
  if (!mayBePartialSum(run, read.total)) return explainUnstoredAdds(run, read);
  const nodes = listCounterNodes(run);
  return explainLostCounterUpdate(run) ?? explainUnstoredAdds(run, read) ?? explainKilledNode(run, nodes);
}

/** The total that the service holds in the end, over all keys. */
function sumStoredNumbers(run: Run): number {
  const numberByKey = new Map<string, number>();
  for (const update of listCounterUpdates(run)) {
    // Skip a no-op cas, which seq-kv may apply to an old state.
    if (update.isOk && !isNoOpCas(update))
      numberByKey.set(identifyServiceKey(update), getStoredNumber(update));
  }
  return [...numberByKey.values()].reduce((sum, number) => sum + number, 0);
}
