/**
 * Finds the messages that led a node to reply to an update. In this example, n1 replies to its client after
 * three messages, and we find them from last to first:
 *
 *     n1 -> n0   propose write 3       the request that `propose_ok` answers
 *     n2 -> n0   append, term 2        the last message that n0 received before it sent `propose_ok`
 *     n0 -> n1   propose_ok            the last message that n1 received before it replied to the client
 *
 * The trace does not record what triggered a message, so the result is a guess. We use it only to choose the
 * diagram's steps, and never state it as a fact.
 */
import {
  isBetweenNodes,
  MessageIndex,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/trace";
import { REACTION_NS } from "../evidence/handler-exchanges.ts";
import { mayCarryUpdate, type RegisterCall } from "./operations.ts";

/**
 * Walks back from an update's reply, through the message that each node received just before it answered.
 * Also returns any later answers to the requests on that path, because the network may duplicate a request.
 */
export function traceReply(run: Run, update: RegisterCall, end: TracePosition): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const trail = new Set<SendEvent>();
  let answer = update.reply;
  while (answer !== undefined) {
    const input = findLastInput(run, answer);
    if (input === undefined || !isBetweenNodes(input) || trail.has(input)) break;
    trail.add(input);
    const request = messageIndex.requestOf(input);
    if (request === undefined || !mayCarryUpdate(request, update)) break;
    trail.add(request);
    for (const later of messageIndex.sentBetween(request.dest, messageIndex.sendPosition(input), end)) {
      if (messageIndex.requestOf(later) === request) trail.add(later);
    }
    answer = input;
  }
  return [...trail];
}

function findLastInput(run: Run, sent: SendEvent): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  const since = messageIndex.positionAt(sent.at - REACTION_NS);
  return messageIndex.deliveriesBetween(senderOf(sent), since, messageIndex.sendPosition(sent)).at(-1)
    ?.message;
}
