/**
 * Infers from the messages alone which calls a node made to serve a request.
 *
 * Messages do not say which request caused them. We attribute a call to the request if the node sent it right
 * after the request arrived. The reply to that call can trigger the next call in the same way. If unrelated
 * input arrives in between, we lose the trail.
 */

import {
  findOutcome,
  isClient,
  isService,
  listSentBeforeNextInput,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/trace";

/** A message sent longer than this after the node's last input is attributed to a timer. */
const MAX_REACTION_NS: Nanoseconds = 5e7;

/** How many calls `listLastExchanges` returns. This is enough for a read, a cas and one earlier call. */
const MAX_SHOWN_CALLS = 3;

/**
 * Returns the last message that the node received before `position`. Ignores messages older than
 * `MAX_REACTION_NS`, because a timer is then the likelier trigger.
 */
export function findPrecedingInput(run: Run, node: string, position: TracePosition): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  const since = messageIndex.positionAt(messageIndex.timeAt(position) - MAX_REACTION_NS);
  return messageIndex.deliveriesBetween(node, since, position).at(-1)?.message;
}

/** Lists the node's calls to peers and services that we can trace to `request`, in send order. */
export function traceCalls(run: Run, request: SendEvent, until: Nanoseconds): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const node = request.dest;
  const calls = new Set<SendEvent>();
  // When the node received its latest input. Null if that input was unrelated to `request`.
  let ownInputAt: Nanoseconds | null = null;
  for (const event of run.events.slice(
    messageIndex.arrivalPosition(request),
    messageIndex.positionAt(until + 1),
  )) {
    const input = event.kind === "recv" ? run.messages.get(event.id) : undefined;
    if (input?.dest === node) {
      const isOwn = input === request || calls.has(messageIndex.requestOf(input) ?? input);
      ownInputAt = isOwn ? event.at : null;
    }
    if (event.kind !== "send" || senderOf(event) !== node || isClient(event.dest) || event.dest === node)
      continue;
    const isReaction = ownInputAt !== null && event.at - ownInputAt <= MAX_REACTION_NS;
    if (isReaction && (isService(event.dest) || messageIndex.isRequest(event))) calls.add(event);
  }
  return [...calls];
}

/** Lists the last few calls, each followed by its reply. */
export function listLastExchanges(run: Run, calls: readonly SendEvent[]): readonly SendEvent[] {
  return calls.slice(-MAX_SHOWN_CALLS).flatMap((call) => {
    const reply = MessageIndex.of(run).replyTo(call);
    return reply === undefined ? [call] : [call, reply];
  });
}

/**
 * Maps each call that a node sent to the request that triggered it. Unlike `traceCalls`, this ignores calls
 * sent after the request was answered, because on a busy node those often come from a timer.
 */
export function attributeCalls(run: Run, node: string): ReadonlyMap<SendEvent, SendEvent> {
  const messageIndex = MessageIndex.of(run);
  const requestByCall = new Map<SendEvent, SendEvent>();
  for (const call of messageIndex.sentBy(node)) {
    const input = isClient(call.dest)
      ? undefined
      : findPrecedingInput(run, node, messageIndex.sendPosition(call));
    if (input === undefined) continue;
    const earlierCall = messageIndex.requestOf(input);
    const trigger = earlierCall === undefined ? input : requestByCall.get(earlierCall);
    if (trigger === undefined || !messageIndex.isRequest(trigger)) continue;
    const { reply } = findOutcome(run, trigger);
    if (reply === undefined || call.id < reply.id) requestByCall.set(call, trigger);
  }
  return requestByCall;
}

/** Lists how a node reacted to a reply: its next call, and its answer to the client. */
export function listReactionToReply(run: Run, reply: SendEvent): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const end = run.events.at(-1)?.at ?? 0;
  const call = traceCalls(run, reply, end).at(0);
  const lastInput = call === undefined ? reply : messageIndex.replyTo(call);
  const sent = lastInput === undefined ? [] : listSentBeforeNextInput(run, lastInput);
  const answer = sent.find(({ dest }) => isClient(dest));
  const callReply = call === undefined ? undefined : lastInput;
  return [call, callReply, answer].filter((message) => message !== undefined);
}
