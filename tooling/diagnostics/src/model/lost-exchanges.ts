/**
 * Finds the calls to services and peers that a node made for an operation, and of which the network lost a
 * part. After a lost reply the call has taken effect, but the node does not know it. Many bugs begin there.
 */
import type { DescribedCall } from "@gossip-glomers/checkers";
import {
  exchangeOf,
  involvesClient,
  isClient,
  isKvService,
  Journal,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { carries, endTime, lastPositionAt, wasLossRepaired } from "./carriers.ts";

export interface LostExchange {
  readonly request: SendEvent;
  /** The lost reply, or undefined if the request itself was lost. */
  readonly reply: SendEvent | undefined;
}

/**
 * Returns the exchanges in the order of their requests.
 *
 * @param until a lost request is left out if its receiver got the data anyway by this time
 */
export function listLostExchanges(
  run: Run,
  call: DescribedCall,
  until: Nanoseconds,
): readonly LostExchange[] {
  const clientRequest = exchangeOf(run, call.invocation.index).request;
  if (clientRequest === undefined) return [];
  const journal = Journal.of(run);
  const clientReply = journal.replyTo(clientRequest);
  const start = journal.arrivalPosition(clientRequest);
  const end = clientReply ? journal.sendPosition(clientReply) : lastPositionAt(journal, endTime(call));
  const isLost = ({ id }: SendEvent) => run.drops.has(id) && !run.deliveries.has(id);

  const exchanges: LostExchange[] = [];
  for (const request of journal.sentBetween(clientRequest.dest, start, end)) {
    if (involvesClient(request)) continue;
    const reply = journal.replyTo(request);
    if (!isLost(reply ?? request)) continue;
    if (!wasSentForCall(run, request, call, clientRequest)) continue;
    const isRequestLost = reply === undefined;
    if (isRequestLost && wasLossRepaired(run, call, request, until)) continue;
    exchanges.push({ request, reply });
  }
  return exchanges;
}

/**
 * A message to a peer must carry the call's data, because peers also get heartbeats and gossip. A request to
 * a service need not, if the node was serving no other client.
 */
function wasSentForCall(
  run: Run,
  message: SendEvent,
  call: DescribedCall,
  clientRequest: SendEvent,
): boolean {
  if (carries(message, call)) return true;
  return isKvService(message.dest) && !hasOtherRequestOpen(run, clientRequest, message);
}

/** Whether the receiver may have changed its state without the sender's knowledge. */
export function mayHaveHiddenEffect({ request, reply }: LostExchange): boolean {
  return reply !== undefined && typeOf(request) !== "read" && typeOf(reply) !== "error";
}

/** Whether the node owed a reply to another client when it sent `message`. */
function hasOtherRequestOpen(run: Run, clientRequest: SendEvent, message: SendEvent): boolean {
  const journal = Journal.of(run);
  const sentAt = journal.sendPosition(message);
  return journal.deliveriesTo(message.src).some(({ message: other, position }) => {
    const isOtherClientRequest = other !== clientRequest && isClient(other.src);
    if (!isOtherClientRequest || position > sentAt) return false;
    const reply = journal.replyTo(other);
    return reply !== undefined && journal.sendPosition(reply) > sentAt;
  });
}
