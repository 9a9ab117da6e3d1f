/**
 * Determines which node executed a client's operation, and when. It need not be the node that was asked.
 *
 * If c1 asks the follower n1, which forwards the request to its leader n0, then n0 is the *handler*. A stale
 * result is n0's mistake, and what n0 knew when the forward arrived is what counts.
 */

import {
  exchangeOf,
  isClient,
  isNode,
  Journal,
  type Operation,
  perRun,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/history";
import { type Forward, Forwards } from "./forwards.ts";
import { mentions } from "./message-body.ts";
import { nameNode } from "./operations.ts";

export interface Handling {
  /** The handler: the last node to which the request was forwarded, or else the one that was asked. */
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
  const journal = Journal.of(run);
  const { request, reply } = exchangeOf(run, operation.index);
  if (request === undefined) return null;
  const forwards = getForwards(run).chainFor(request);
  const lastHop = forwards.at(-1);
  const handlerReply = lastHop?.reply ?? reply;
  return {
    node: lastHop?.request.dest ?? senderOf(reply) ?? request.dest,
    request: lastHop?.request ?? request,
    forwards,
    handlerReplyPosition: handlerReply ? journal.sendPosition(handlerReply) : Number.POSITIVE_INFINITY,
  };
}

/** Names the handler of an operation. A history without a trace has no nodes, so it names the process. */
export function nameHandler(run: Run, operation: Operation): string {
  return findHandling(run, operation)?.node ?? nameNode(run, operation);
}

/**
 * Whether another node may have replied in the handler's name. Maelstrom records only a message's `src`, not
 * its real sender. We therefore check whether any message revealed the client's address to another node.
 */
export function mayHaveUnknownReplier(
  run: Run,
  { node, request, forwards, handlerReplyPosition }: Handling,
): boolean {
  if (!run.isReconstructed || forwards.length > 0) return false;
  const journal = Journal.of(run);
  const listSent = (src: string) =>
    journal.sentBetween(src, journal.arrivalPosition(request), handlerReplyPosition);
  const naming = [
    ...listSent(request.src),
    ...listSent(node).filter((message) => mentions(message, request.src)),
  ];
  return naming.some(
    (message) =>
      isNode(message.dest) &&
      message.dest !== node &&
      journal.arrivalPosition(message) < handlerReplyPosition,
  );
}

/** Whether it is uncertain which node sent a reply to a client. */
export function isReplierUnproven(run: Run, reply: SendEvent | undefined): boolean {
  if (!run.isReconstructed || reply === undefined || !isClient(reply.dest)) return false;
  const journal = Journal.of(run);
  const request = journal.requestOf(reply);
  if (request === undefined || request.dest !== reply.src) return false;
  return mayHaveUnknownReplier(run, {
    node: reply.src,
    request,
    forwards: getForwards(run).chainFor(request),
    handlerReplyPosition: journal.sendPosition(reply),
  });
}
