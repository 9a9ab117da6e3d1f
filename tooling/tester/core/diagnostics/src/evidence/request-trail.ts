/**
 * Infers from the messages alone which calls a node made to serve a request.
 *
 * Messages do not say which request caused them. We attribute a call to the request if the node sent it right
 * after the request arrived. The reply to that call can trigger the next call in the same way. If unrelated
 * input arrives in between, we lose the trail.
 */

import {
  clientRequests,
  findOutcome,
  isClient,
  isService,
  Journal,
  listSentBeforeNextInput,
  type Nanoseconds,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
  typeOf,
} from "@gossip-glomers/trace";
import { printKey } from "./service-calls.ts";

/** A message sent longer than this after the node's last input is attributed to a timer. */
const MAX_REACTION_NS: Nanoseconds = 5e7;

/** Enough for a read, a cas and one earlier call. */
const MAX_SHOWN_CALLS = 3;

/**
 * Returns the last message that the node received before `position`. Ignores messages older than
 * `MAX_REACTION_NS`, because a timer is then the likelier trigger.
 */
export function findPrecedingInput(run: Run, node: string, position: TracePosition): SendEvent | undefined {
  const journal = Journal.of(run);
  const since = journal.positionAt(journal.timeAt(position) - MAX_REACTION_NS);
  return journal.deliveriesBetween(node, since, position).at(-1)?.message;
}

/** Lists the node's calls to peers and services that we can trace to `request`, in send order. */
export function traceCalls(run: Run, request: SendEvent, until: Nanoseconds): readonly SendEvent[] {
  const journal = Journal.of(run);
  const node = request.dest;
  const calls = new Set<SendEvent>();
  let ownInputAt: Nanoseconds | null = null;
  for (const event of run.events.slice(journal.arrivalPosition(request), journal.positionAt(until + 1))) {
    const input = event.kind === "recv" ? run.messages.get(event.id) : undefined;
    if (input?.dest === node) {
      const isOwn = input === request || calls.has(journal.requestOf(input) ?? input);
      ownInputAt = isOwn ? event.at : null;
    }
    if (event.kind !== "send" || senderOf(event) !== node || isClient(event.dest) || event.dest === node)
      continue;
    const isReaction = ownInputAt !== null && event.at - ownInputAt <= MAX_REACTION_NS;
    if (isReaction && (isService(event.dest) || journal.isRequest(event))) calls.add(event);
  }
  return [...calls];
}

/** Lists the last few calls, each followed by its reply. */
export function listLastExchanges(run: Run, calls: readonly SendEvent[]): readonly SendEvent[] {
  return calls.slice(-MAX_SHOWN_CALLS).flatMap((call) => {
    const reply = Journal.of(run).replyTo(call);
    return reply === undefined ? [call] : [call, reply];
  });
}

/**
 * Maps each call that a node sent to the request that triggered it. Unlike `traceCalls`, this ignores calls
 * sent after the request was answered, because on a busy node those often come from a timer.
 */
export function attributeCalls(run: Run, node: string): ReadonlyMap<SendEvent, SendEvent> {
  const journal = Journal.of(run);
  const owners = new Map<SendEvent, SendEvent>();
  for (const call of journal.sentBy(node)) {
    const input = isClient(call.dest) ? undefined : findPrecedingInput(run, node, journal.sendPosition(call));
    if (input === undefined) continue;
    const earlierCall = journal.requestOf(input);
    const owner = earlierCall === undefined ? input : owners.get(earlierCall);
    if (owner === undefined || !journal.isRequest(owner)) continue;
    const { reply } = findOutcome(run, owner);
    if (reply === undefined || call.id < reply.id) owners.set(call, owner);
  }
  return owners;
}

/** Lists how a node reacted to a reply: its next call, and its answer to the client. */
export function listReactionToReply(run: Run, reply: SendEvent): readonly SendEvent[] {
  const journal = Journal.of(run);
  const end = run.events.at(-1)?.at ?? 0;
  const call = traceCalls(run, reply, end).at(0);
  const lastInput = call === undefined ? reply : journal.replyTo(call);
  const sent = lastInput === undefined ? [] : listSentBeforeNextInput(run, lastInput);
  const answer = sent.find(({ dest }) => isClient(dest));
  return [call, call && lastInput, answer].filter((message) => message !== undefined);
}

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
  const others = clientRequests(run).filter(({ node, at }) => node === request.dest && at <= until);
  const owners = attributeCalls(run, request.dest);
  const started = new Set(owners.values());
  // Also count older requests that have no traced call. The node may have queued them, so their first call
  // can come at any time.
  const hangingCount = others.filter(
    (other) => other.reply === undefined && (other.at > halfTime || !started.has(other.request)),
  ).length;
  const servesPeer = (call: SendEvent) => !isClient((owners.get(call) ?? request).src);
  const ownCalls = new Set(calls);
  const mayServeOther = ({ id }: SendEvent) =>
    others.some(({ request, reply }) => reply !== undefined && request.id < id && id < reply.id);
  const lateCalls = Journal.of(run)
    .sentDuring(request.dest, halfTime, until)
    .filter((call) => ownCalls.has(call) || !(servesPeer(call) || mayServeOther(call)));
  const copiesByKind = Map.groupBy(lateCalls, identifyCall);
  const ownByKind = Map.groupBy(calls, identifyCall);
  const repeated = calls.filter((call) => {
    const copyCount = copiesByKind.get(identifyCall(call))?.length ?? 0;
    const ownCount = ownByKind.get(identifyCall(call))?.length ?? 0;
    return copyCount > 1 && (call.at > halfTime || copyCount > hangingCount * ownCount);
  });
  return repeated.findLast((call) => findOutcome(run, call).kind === "refused") ?? repeated.at(-1);
}
