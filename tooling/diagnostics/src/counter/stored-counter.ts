/**
 * Explains a wrong total of a counter that the nodes keep in a key-value service.
 *
 * If the service holds the right total, the mistake is in the read: it was stale, or the node did not ask.
 * Otherwise it is in an update, which `wrong-updates.ts` looks for.
 */
import { exchangeOf, isSameDatum, type Run } from "@gossip-glomers/checkers";
import {
  explainNoOpCas,
  explainReadWithoutServiceCall,
  explainStaleServiceRead,
} from "../causes/service-reads.ts";
import {
  explainOverwrite,
  explainOverwriteAfterRestart,
  explainUnretriedCas,
} from "../causes/service-updates.ts";
import { isBetweenNodes } from "../evidence/journal.ts";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { isAcknowledged, listAdds, listCounterNodes } from "./adds.ts";
import { explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import { getStorageKey, getStoredNumber, listCounterUpdates } from "./stored-numbers.ts";
import { explainUnawaitedRequests } from "./unawaited-requests.ts";
import type { WrongRead } from "./wrong-read.ts";
import { explainWrongUpdates } from "./wrong-updates.ts";

/** Nodes that gossip may also use a service for something else, such as electing a leader. */
export function isCounterInService(run: Run): boolean {
  if (listCounterUpdates(run).length > 0) return true;
  return listServiceCalls(run).length > 0 && ![...run.messages.values()].some(isBetweenNodes);
}

export function explainStoredCounter(
  run: Run,
  read: WrongRead,
  isAcceptable: (total: number) => boolean,
): Cause | undefined {
  if (listCounterUpdates(run).length === 0) {
    return explainOpaqueUpdates(run) ?? explainWrongRead(run, read, isAcceptable);
  }
  if (isAcceptable(sumStoredNumbers(run))) return explainWrongRead(run, read, isAcceptable);
  return explainWrongUpdates(run) ?? explainRestart(run) ?? explainKilledNode(run, listCounterNodes(run));
}

/** The total that the service holds in the end, over all keys. */
function sumStoredNumbers(run: Run): number {
  const numberByKey = new Map<string, number>();
  for (const update of listCounterUpdates(run)) {
    // seq-kv may apply a cas that changes nothing to an old state, so it does not show the newest value.
    const isNoOp = update.type === "cas" && isSameDatum(update.from, update.value);
    if (update.isOk && !isNoOp) numberByKey.set(getStorageKey(update), getStoredNumber(update));
  }
  return [...numberByKey.values()].reduce((sum, number) => sum + number, 0);
}

/** Counts inside objects or strings cannot be added up, but the order of reads and writes still shows. */
function explainOpaqueUpdates(run: Run): Cause | undefined {
  const lostUpdate = listServiceCalls(run).find(overwritesUnseenValue);
  return (
    explainRestart(run) ??
    (lostUpdate === undefined ? undefined : explainOverwrite(lostUpdate)) ??
    explainUnretriedCas(run, listAdds(run).filter(isAcknowledged).length)
  );
}

function overwritesUnseenValue({ type, node, previousUpdate, lastRead }: ServiceCall): boolean {
  if (type !== "write" || previousUpdate === undefined) return false;
  return previousUpdate.node !== node && lastRead?.previousUpdate !== previousUpdate;
}

function explainRestart(run: Run): Cause | undefined {
  for (const call of listServiceCalls(run)) {
    const restart = explainOverwriteAfterRestart(run, call);
    if (restart !== undefined) return restart;
  }
  return undefined;
}

function explainWrongRead(
  run: Run,
  read: WrongRead,
  isAcceptable: (total: number) => boolean,
): Cause | undefined {
  const { request } = exchangeOf(run, read.operation.index);
  const earlierCalls = listServiceCalls(run).filter(
    (call) => call.node === request?.dest && call.receivedAt <= read.operation.time,
  );
  const requestedAt = (request && run.deliveries.get(request.id)) ?? 0;
  const callsForRead = earlierCalls.filter((call) => call.request.at >= requestedAt);
  for (const call of callsForRead) {
    const staleRead = explainNoOpCas(call, callsForRead) ?? explainStaleServiceRead(call);
    if (staleRead !== undefined) return staleRead;
  }

  const lastRead = earlierCalls.findLast(({ type }) => type === "read");
  if (typeof lastRead?.value === "number" && isAcceptable(lastRead.value)) {
    const { node, service, value: total, reply } = lastRead;
    return cause(
      { kind: "service-returned-right-total", node, service, total, messages: [reply.id] },
      phrase("advice-use-what-was-read"),
    );
  }
  // If the updates cannot be added up, the service itself may hold the wrong total.
  const mayBeCached = listCounterUpdates(run).length > 0 || hasMissedUpdate(run, read.node);
  return (
    explainUnawaitedRequests(run, read) ??
    (mayBeCached ? explainReadWithoutServiceCall(run, read.operation) : undefined) ??
    explainPartialSum(run, read)
  );
}

/** Whether another node made the last update of some key, and `node` never read that key afterwards. */
function hasMissedUpdate(run: Run, node: string): boolean {
  const missedKeys = new Set<string>();
  for (const call of listServiceCalls(run)) {
    if (!call.isOk) continue;
    if (call.node === node) missedKeys.delete(getStorageKey(call));
    else if (call.type !== "read") missedKeys.add(getStorageKey(call));
  }
  return missedKeys.size > 0;
}
