/**
 * Explains a wrong total of a counter that the nodes keep in a key-value service.
 *
 * The numbers that the service holds in the end tell which half of the program to look at. If they add up to
 * the right total, the mistake is in the read, which this file examines. Otherwise it is in an update: a
 * write lost another (lost-updates.ts), or a node did not store what its clients added (unstored-adds.ts).
 */
import { exchangeOf, isBetweenNodes, type Run } from "@gossip-glomers/history";
import {
  explainNoOpCas,
  explainReadWithoutServiceCall,
  explainStaleServiceRead,
} from "../causes/service-reads.ts";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import { listCounterNodes } from "./adds.ts";
import { explainLostUpdate } from "./lost-updates.ts";
import { explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import { getStorageKey, getStoredNumber, isNoOpCas, listCounterUpdates } from "./stored-numbers.ts";
import { explainUnstoredAdds } from "./unstored-adds.ts";
import { mayLackAdds, type WrongRead } from "./wrong-read.ts";

/**
 * Whether the nodes store numbers in a service, or talk to nothing but a service. Any call would be too weak
 * a test: nodes that gossip may use a service for something else, such as electing a leader.
 */
export function isCounterInService(run: Run): boolean {
  if (listCounterUpdates(run).length > 0) return true;
  return listServiceCalls(run).length > 0 && ![...run.messages.values()].some(isBetweenNodes);
}

/** @param isAcceptable whether the adds can make a total */
export function explainStoredCounter(
  run: Run,
  read: WrongRead,
  isAcceptable: (total: number) => boolean,
): Cause | undefined {
  // Counts inside objects or strings cannot be added up, so the updates cannot be checked then.
  const storesPlainNumbers = listCounterUpdates(run).length > 0;
  if (storesPlainNumbers && !isAcceptable(sumStoredNumbers(run))) return explainWrongUpdates(run, read);

  const calls = listCallsBeforeReply(run, read);
  // Old data can only lack adds.
  if (!mayLackAdds(run, read)) return undefined;
  return (
    explainStaleRead(run, read, calls) ??
    // A cache can be blamed only if the service is known to hold the right total.
    (storesPlainNumbers ? explainReadWithoutServiceCall(run, read.operation) : undefined) ??
    explainPartialSum(run, read)
  );
}

function explainWrongUpdates(run: Run, read: WrongRead): Cause | undefined {
  if (!mayLackAdds(run, read)) return explainUnstoredAdds(run, read);
  const nodes = listCounterNodes(run);
  return explainLostUpdate(run) ?? explainUnstoredAdds(run, read) ?? explainKilledNode(run, nodes);
}

/** The total that the service holds in the end, over all keys. */
function sumStoredNumbers(run: Run): number {
  const numberByKey = new Map<string, number>();
  for (const update of listCounterUpdates(run)) {
    // seq-kv may apply a cas that changes nothing to an old state, so it does not show the newest value.
    if (update.isOk && !isNoOpCas(update)) numberByKey.set(getStorageKey(update), getStoredNumber(update));
  }
  return [...numberByKey.values()].reduce((sum, number) => sum + number, 0);
}

/** Lists the calls of the node that the client asked, as far as they had returned by the end of the read. */
function listCallsBeforeReply(run: Run, { operation }: WrongRead): readonly ServiceCall[] {
  const node = exchangeOf(run, operation.index).request?.dest;
  return listServiceCalls(run).filter((call) => call.node === node && call.receivedAt <= operation.time);
}

/** Looks for a stale read among the calls that the node made after the client's read had arrived. */
function explainStaleRead(run: Run, read: WrongRead, calls: readonly ServiceCall[]): Cause | undefined {
  const { request } = exchangeOf(run, read.operation.index);
  const arrivedAt = (request && run.deliveries.get(request.id)) ?? 0;
  const callsForRead = calls.filter((call) => call.request.at >= arrivedAt);
  // A stale value did no harm if the node read its key again.
  const reads = callsForRead.filter(({ type }) => type === "read");
  const lastReadByKey = new Map(reads.map((call) => [getStorageKey(call), call]));
  for (const call of lastReadByKey.values()) {
    const staleRead = explainNoOpCas(call, callsForRead) ?? explainStaleServiceRead(call);
    if (staleRead !== undefined) return staleRead;
  }
  return undefined;
}
