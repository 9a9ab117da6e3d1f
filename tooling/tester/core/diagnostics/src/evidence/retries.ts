/** Detects that a node kept retrying a call while a client waited for its reply. */

import {
  clientRequests,
  findOutcome,
  isClient,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { attributeCalls } from "./request-trail.ts";
import { printKey } from "./service-calls.ts";

/** Returns a key that stays the same across a retry loop's iterations, even if the values change. */
export function identifyCall(call: SendEvent): string {
  return `${call.dest} ${typeOf(call)} ${printKey(call)}`;
}

/**
 * Finds a call that the node was still retrying for `request` in the second half of the client's wait.
 * Prefers a refused call.
 *
 * If the node sleeps before a retry, we cannot trace the retry to its request. So we count similar calls, and
 * treat them as retries if there are more than other requests can explain. We assume that an answered request
 * may have made any number of calls, and that an unanswered request made as many as `request` did.
 */
export function findRepeatedCall(
  run: Run,
  request: SendEvent,
  calls: readonly SendEvent[],
  until: Nanoseconds,
): SendEvent | undefined {
  if (calls.length === 0) return undefined;
  const halfTime = (request.at + until) / 2;
  const nodeRequests = clientRequests(run).filter(({ node, at }) => node === request.dest && at <= until);
  const requestByCall = attributeCalls(run, request.dest);
  const requestsWithCalls = new Set(requestByCall.values());
  // Count the unanswered requests that may have made calls in the second half. That includes older requests
  // with no traced call, because the node may have queued them.
  const hangingCount = nodeRequests.filter(
    (other) => other.reply === undefined && (other.at > halfTime || !requestsWithCalls.has(other.request)),
  ).length;

  const isForPeer = (call: SendEvent) => !isClient((requestByCall.get(call) ?? request).src);
  const mayBeForAnsweredRequest = ({ id }: SendEvent) =>
    nodeRequests.some((other) => other.reply !== undefined && other.request.id < id && id < other.reply.id);
  const tracedCalls = new Set(calls);
  const mayBeForRequest = (call: SendEvent) =>
    tracedCalls.has(call) || (!isForPeer(call) && !mayBeForAnsweredRequest(call));
  const lateCalls = MessageIndex.of(run).sentDuring(request.dest, halfTime, until).filter(mayBeForRequest);

  const lateCallsByKind = Map.groupBy(lateCalls, identifyCall);
  const tracedCallsByKind = Map.groupBy(calls, identifyCall);
  function isRetried(call: SendEvent): boolean {
    const lateCount = lateCallsByKind.get(identifyCall(call))?.length ?? 0;
    const tracedCount = tracedCallsByKind.get(identifyCall(call))?.length ?? 0;
    const exceedsOtherRequests = lateCount > hangingCount * tracedCount;
    return lateCount > 1 && (call.at > halfTime || exceedsOtherRequests);
  }
  const retried = calls.filter(isRetried);
  return retried.findLast((call) => findOutcome(run, call).kind === "refused") ?? retried.at(-1);
}
