/**
 * Finds the messages that led to the reply to an update.
 *
 *     n1 -> n0   propose write 3       the request that the last message answers
 *     n2 -> n0   append, term 2        what n0 received just before it answered
 *     n0 -> n1   propose_ok            what n1 received just before it replied to its client
 *
 * A message does not name its trigger, so this only selects steps to draw. No sentence depends on it.
 */
import {
  isBetweenNodes,
  Journal,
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
  const journal = Journal.of(run);
  const trail = new Set<SendEvent>();
  let answer = update.reply;
  while (answer !== undefined) {
    const input = findLastInput(run, answer);
    if (input === undefined || !isBetweenNodes(input) || trail.has(input)) break;
    trail.add(input);
    const request = journal.requestOf(input);
    if (request === undefined || !mayCarryUpdate(request, update)) break;
    trail.add(request);
    for (const later of journal.sentBetween(request.dest, journal.sendPosition(input), end)) {
      if (journal.requestOf(later) === request) trail.add(later);
    }
    answer = input;
  }
  return [...trail];
}

function findLastInput(run: Run, sent: SendEvent): SendEvent | undefined {
  const journal = Journal.of(run);
  const since = journal.positionAt(sent.at - REACTION_NS);
  return journal.deliveriesBetween(senderOf(sent), since, journal.sendPosition(sent)).at(-1)?.message;
}
