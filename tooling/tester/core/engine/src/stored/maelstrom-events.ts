/**
 * Reconstructs a trace from a Maelstrom run.
 *
 * Maelstrom records operations and messages separately, with different clocks. It does not record which
 * messages belong to an operation, or which were dropped. Both can be inferred.
 */

import {
  findNodes,
  type JournalEvent,
  type Nanoseconds,
  type Operation,
  type OperationEvent,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { inferDrops, omitPossiblyQueued } from "./infer-drops.ts";
import { matchOperationMessages, type OperationMessages } from "./operation-messages.ts";

export function reconstructTrace(
  history: readonly Operation[],
  journal: readonly JournalEvent[],
): readonly TraceEvent[] {
  const sent: SendEvent[] = [];
  const received = new Set<number>();
  for (const { type, time, message } of journal) {
    if (type === "send") sent.push(toSendEvent(message, time));
    else received.add(message.id);
  }
  const nodes = findNodes(sent);
  const operations = matchOperationMessages(history, sent, nodes, received);
  const clockOffset = estimateClockOffset(operations);
  const operationEvents = indexByOperation(operations);
  const events = history.map(
    (op): TraceEvent => ({ kind: "op", at: op.time, op, ...operationEvents.get(op.index) }),
  );
  for (const { type, time, message } of journal) {
    const at = clockOffset === null ? time : Math.max(time - clockOffset, 0);
    events.push(type === "recv" ? { kind: "recv", at, id: message.id } : toSendEvent(message, at));
  }
  const shifted = events.filter((event) => event.kind === "send");
  const drops = omitPossiblyQueued(inferDrops(history, shifted, received), events);
  for (const drop of drops) events.push(drop);
  // The sort is stable, so an invocation stays before a request with the same time.
  return events.sort((a, b) => a.at - b.at);
}

/**
 * Estimates how far the journal's clock is ahead of the history's clock. A request is never sent before its
 * invocation, so the smallest gap between the two is the best estimate. Returns null if `operations` is
 * empty.
 */
function estimateClockOffset(operations: readonly OperationMessages[]): Nanoseconds | null {
  if (operations.length === 0) return null;
  return operations.reduce(
    (smallest, { call, request }) => Math.min(smallest, request.at - call.invocation.time),
    Number.POSITIVE_INFINITY,
  );
}

type MessageLink = Pick<OperationEvent, "client" | "node" | "request" | "reply">;

/** Maps the index of each invocation and completion to its client, node and message ids. */
function indexByOperation(operations: readonly OperationMessages[]): ReadonlyMap<number, MessageLink> {
  const operationEvents = new Map<number, MessageLink>();
  for (const { call, request, reply } of operations) {
    const link = { client: request.src, node: request.dest, request: request.id };
    operationEvents.set(call.invocation.index, link);
    if (call.completion === undefined) continue;
    operationEvents.set(call.completion.index, reply === undefined ? link : { ...link, reply });
  }
  return operationEvents;
}

/** Copies field by field, which is twice as fast as a spread. There may be millions of messages. */
function toSendEvent({ id, src, dest, body }: JournalEvent["message"], at: Nanoseconds): SendEvent {
  return { kind: "send", at, id, src, dest, body };
}
