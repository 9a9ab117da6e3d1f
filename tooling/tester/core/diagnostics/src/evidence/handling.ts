/**
 * Determines which node executed a client's operation, and when. We call that node the *handler*.
 *
 * For example, c1 sends a request to follower n1, and n1 forwards it to leader n0. The handler is n0. We
 * blame n0 for a stale result, based on n0's state when the forwarded request arrived.
 */

import {
  exchangeOf,
  isClient,
  isNode,
  MessageIndex,
  type Operation,
  perRun,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/trace";
import { type Forward, Forwards } from "./forwards.ts";
import { mentions } from "./message-body.ts";
import { nameNode } from "./operations.ts";

export interface Handling {
  /** The handler. If the request was forwarded, this is the last node in the chain. */
  readonly node: string;
  /** The request that reached the handler, from the client or from a forwarding node. */
  readonly request: SendEvent;
  readonly forwards: readonly Forward[];
  /** When the handler replied, to the client or to the forwarding node, or Infinity if it never did. */
  readonly handlerReplyPosition: TracePosition;
}

const getForwards = perRun((run) => new Forwards(run));

/** Returns null if the run has no trace of the operation's request. */
export function findHandling(run: Run, operation: Operation): Handling | null {
  const messageIndex = MessageIndex.of(run);
  const { request, reply } = exchangeOf(run, operation.index);
  if (request === undefined) return null;
  const forwards = getForwards(run).chainFor(request);
  const lastHop = forwards.at(-1);
  const handlerReply = lastHop?.reply ?? reply;
  return {
    node: lastHop?.request.dest ?? senderOf(reply) ?? request.dest,
    request: lastHop?.request ?? request,
    forwards,
    handlerReplyPosition: handlerReply ? messageIndex.sendPosition(handlerReply) : Number.POSITIVE_INFINITY,
  };
}

/**
 * Returns the name of the operation's handler. Without a trace, node names are unknown, so this falls back to
 * the process.
 */
export function nameHandler(run: Run, operation: Operation): string {
  return findHandling(run, operation)?.node ?? nameNode(run, operation);
}

/**
 * Whether another node may have sent the reply with the handler's name as `src`. Maelstrom does not record
 * the real sender. To reply, a node needs the client's address, so we check whether any other node received
 * that address.
 */
export function mayHaveUnknownReplier(
  run: Run,
  { node, request, forwards, handlerReplyPosition }: Handling,
): boolean {
  if (!run.isReconstructed || forwards.length > 0) return false;
  const messageIndex = MessageIndex.of(run);
  const listSent = (src: string) =>
    messageIndex.sentBetween(src, messageIndex.arrivalPosition(request), handlerReplyPosition);
  const withClientAddress = [
    ...listSent(request.src),
    ...listSent(node).filter((message) => mentions(message, request.src)),
  ];
  return withClientAddress.some(
    (message) =>
      isNode(message.dest) &&
      message.dest !== node &&
      messageIndex.arrivalPosition(message) < handlerReplyPosition,
  );
}

/** Whether it is uncertain which node sent a reply to a client. */
export function isReplierUnproven(run: Run, reply: SendEvent | undefined): boolean {
  if (!run.isReconstructed || reply === undefined || !isClient(reply.dest)) return false;
  const messageIndex = MessageIndex.of(run);
  const request = messageIndex.requestOf(reply);
  if (request === undefined || request.dest !== reply.src) return false;
  return mayHaveUnknownReplier(run, {
    node: reply.src,
    request,
    forwards: getForwards(run).chainFor(request),
    handlerReplyPosition: messageIndex.sendPosition(reply),
  });
}
