/**
 * Detects a stale reply that directly followed an old message. A message is old if it was sent before the
 * operation began.
 *
 *     n1 → n0   pong      (the network holds it back)
 *     c1 → n0   read
 *     n0 → n1   ping
 *               the old pong arrives, and n0 replies
 *
 * Such an old message cannot prove that the node is up to date. Detecting this case needs no knowledge of the
 * protocol. We do not advise asking the peers, because the node may have done so already.
 */
import {
  exchangeOf,
  findDisturbance,
  isBetweenNodes,
  Journal,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/history";
import { REACTION_NS } from "../evidence/handler-exchanges.ts";
import { findHandling } from "../evidence/handling.ts";
import type { Cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";

/** @param stale the completion of an operation that missed an update */
export function explainOldMessage(run: Run, stale: Operation): Cause | undefined {
  const handling = findHandling(run, stale);
  const { request } = exchangeOf(run, stale.index);
  if (handling === null || request === undefined) return undefined;
  const { node, handlerReplyPosition: end } = handling;
  if (handling.request.dest !== node || end === Number.POSITIVE_INFINITY) return undefined;

  const journal = Journal.of(run);
  const start = journal.arrivalPosition(handling.request);
  const repliedAt = journal.timeAt(end);
  const inputs = journal.deliveriesBetween(node, start, end).filter(({ message }) => isBetweenNodes(message));
  // Consider all messages that arrived just before the reply. Delayed messages arrive in bursts, and any
  // message in the burst may have triggered the reply.
  const lastInputs = inputs.filter(
    (input) => input === inputs.at(-1) || repliedAt - journal.timeAt(input.position) <= REACTION_NS,
  );
  const askedPeers = new Set(journal.sentBetween(node, start, end).map(({ dest }) => dest));
  // Count a message only if the node contacted its sender, or a fault affected the message. Ordinary gossip
  // may arrive by chance while the node answers locally.
  const isNotable = (message: SendEvent): boolean =>
    askedPeers.has(senderOf(message)) || findDisturbance(run, message) !== undefined;
  const old = lastInputs.findLast(({ message }) => message.at < request.at && isNotable(message));
  if (old === undefined) return undefined;

  const { message, position } = old;
  const wait = repliedAt - journal.timeAt(position);
  const fact = phrase("answered-after-old-message", {
    node,
    from: senderOf(message),
    type: typeOf(message),
    wait: wait <= REACTION_NS ? null : wait,
    age: request.at - message.at,
    f: stale.f,
  });
  return { facts: [fact], cited: [message], isInternal: true };
}
