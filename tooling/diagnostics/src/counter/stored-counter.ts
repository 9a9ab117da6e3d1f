/**
 * Explains a wrong total of a counter that the nodes keep in a key-value service.
 *
 * The numbers that the service holds in the end tell which half of the program to look at. If they add up to
 * the right total, the mistake is in the read, which this file examines. Otherwise it is in an update: a
 * write lost another (lost-updates.ts), or a node did not store what its clients added (unstored-adds.ts).
 */
import { isBetweenNodes, type Run } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall, explainStaleInput } from "../causes/service-reads.ts";
import { listServiceCalls, nameEntry } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import { listCounterNodes, mayBePartialSum } from "./adds.ts";
import { explainLostUpdate } from "./lost-updates.ts";
import { explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import { getStoredNumber, isNoOpCas, listCounterUpdates } from "./stored-numbers.ts";
import { explainUnstoredAdds } from "./unstored-adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/**
 * Whether the nodes store numbers in a service, or call a service and never each other. A service call alone
 * is not enough, because nodes that gossip may use a service for something else, such as leader election.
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
  // Counts inside objects or strings cannot be added up, so the updates cannot be checked then.
  const storesPlainNumbers = listCounterUpdates(run).length > 0;
  if (storesPlainNumbers && !isAcceptable(sumStoredNumbers(run))) return explainWrongUpdates(run, read);

  // Stale data can be the cause only if the total is missing some adds.
  if (!mayBePartialSum(run, read.total)) return undefined;
  return (
    explainStaleInput(run, read.operation) ??
    // A cache can be blamed only if the service is known to hold the right total.
    (storesPlainNumbers ? explainReadWithoutServiceCall(run, read.operation) : undefined) ??
    explainPartialSum(run, read)
  );
}

function explainWrongUpdates(run: Run, read: WrongRead): Cause | undefined {
  if (!mayBePartialSum(run, read.total)) return explainUnstoredAdds(run, read);
  const nodes = listCounterNodes(run);
  return explainLostUpdate(run) ?? explainUnstoredAdds(run, read) ?? explainKilledNode(run, nodes);
}

/** The total that the service holds in the end, over all keys. */
function sumStoredNumbers(run: Run): number {
  const numberByKey = new Map<string, number>();
  for (const update of listCounterUpdates(run)) {
    // Skip a no-op cas, which seq-kv may apply to an old state.
    if (update.isOk && !isNoOpCas(update)) numberByKey.set(nameEntry(update), getStoredNumber(update));
  }
  return [...numberByKey.values()].reduce((sum, number) => sum + number, 0);
}
