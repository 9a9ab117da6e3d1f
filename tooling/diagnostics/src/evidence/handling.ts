/** Which node really did what a client had asked for, and when: nodes may pass requests on to a leader, or to the owner of a key. */

import { exchangeOf, perRun, type Run } from "@gossip-glomers/checkers";
import type { Operation, SendEvent } from "@gossip-glomers/history";
import { type Forward, Forwards } from "./forwards.ts";
import { Journal, type TracePosition } from "./journal.ts";

export interface Handling {
  /** The node that was asked, or the last one that the request was passed on to. */
  readonly node: string;
  /** What that node was asked: by the client, or by another node for the client. */
  readonly request: SendEvent;
  readonly forwards: readonly Forward[];
  /** When the answer was sent to the client; infinity if none was. */
  readonly clientReplyPosition: TracePosition;
  /** When the node that did the work answered, be it the client or another node. */
  readonly handlerReplyPosition: TracePosition;
}

const forwardsIn = perRun((run) => new Forwards(run, Journal.of(run)));

/** Null if there is no trace that tells. */
export function findHandling(run: Run, operation: Operation): Handling | null {
  const journal = Journal.of(run);
  const { request: asked, reply: answer } = exchangeOf(run, operation.index);
  if (asked === undefined) return null;
  const forwards = forwardsIn(run).chainFor(asked);
  const last = forwards.at(-1);
  const to = answer === undefined ? Number.POSITIVE_INFINITY : journal.sendPosition(answer);
  return {
    node: last?.request.dest ?? answer?.src ?? asked.dest,
    request: last?.request ?? asked,
    forwards,
    clientReplyPosition: to,
    handlerReplyPosition: last?.reply ? journal.sendPosition(last.reply) : to,
  };
}

/** How a story names who dealt with an operation: the node, or the client's process where no trace tells it. */
export function nameHandler(run: Run, operation: Operation): string {
  const node = findHandling(run, operation)?.node ?? run.operationEvents.get(operation.index)?.node;
  return node ?? `process ${operation.process}`;
}

/** Whether each request reached the node that carried it out before the other was done. Clients may overlap where nodes do not. */
export function wereHandledConcurrently(run: Run, ...ends: readonly [Operation, Operation]): boolean {
  const [one, other] = ends.map((end) => findHandling(run, end));
  const journal = Journal.of(run);
  if (!one || !other) return false;
  return (
    journal.arrivalPosition(one.request) < other.handlerReplyPosition &&
    journal.arrivalPosition(other.request) < one.handlerReplyPosition
  );
}
