/** A client operation may consist of several RPCs. This module finds the one that failed. */
import type { Operation } from "../operation.ts";
import type { SendEvent } from "../trace/events.ts";
import { isClient } from "./address.ts";
import { findOutcome, hasReturned } from "./outcomes.ts";
import { perRun } from "./per-run.ts";
import { bodyField, type Exchange, exchangeOf, type Run } from "./run.ts";

/**
 * Returns the RPC in which an operation failed. An operation can make several RPCs, such as a Kafka poll and
 * then a commit. The trace links only the first RPC to the operation.
 */
export function findLastExchange(run: Run, op: Operation): Exchange {
  const { request, reply } = findFollowUps(run).get(op.index) ?? exchangeOf(run, op.index);
  if (request === undefined || reply !== undefined) return { request, reply };
  // Look up the reply, because a trace reconstructed from Maelstrom's journal does not link replies to
  // indeterminate operations.
  const outcome = findOutcome(run, request, op.time - 1);
  return { request, reply: hasReturned(outcome) ? outcome.reply : undefined };
}

/** Returns the RPC in which an operation failed. Returns undefined if it was the operation's first RPC. */
export function findFailedFollowUp(run: Run, op: Operation): Exchange | undefined {
  return hasFailed(op) ? findFollowUps(run).get(op.index) : undefined;
}

function hasFailed({ type }: Operation): boolean {
  return type === "fail" || type === "info";
}

/**
 * Maps a failed operation's index to its last RPC, for operations with several RPCs. A client has only one
 * RPC open at a time, so it is enough to track each client's latest exchange in one pass.
 */
const findFollowUps = perRun((run: Run): ReadonlyMap<number, Exchange> => {
  const latestByClient = new Map<string, Exchange>();
  const followUps = new Map<number, Exchange>();
  for (const event of run.events) {
    if (event.kind === "send" && isClientRequest(event)) {
      latestByClient.set(event.src, { request: event, reply: undefined });
    } else if (event.kind === "recv") {
      recordReply(latestByClient, run.messages.get(event.id));
    } else if (event.kind === "op" && hasFailed(event.op)) {
      // `event.request` and `event.reply` refer to the operation's first RPC. If that RPC got no reply, there
      // was no follow-up RPC.
      if (event.client === undefined || event.reply === undefined) continue;
      const latest = latestByClient.get(event.client);
      if (latest !== undefined && latest.request?.id !== event.request) followUps.set(event.op.index, latest);
    }
  }
  return followUps;
});

function isClientRequest(message: SendEvent): boolean {
  return isClient(message.src) && bodyField(message, "in_reply_to") === undefined;
}

/** Completes a client's latest exchange, if the delivered message is the first reply to it. */
function recordReply(latestByClient: Map<string, Exchange>, message: SendEvent | undefined): void {
  if (message === undefined) return;
  const { request, reply } = latestByClient.get(message.dest) ?? {};
  if (request === undefined || reply !== undefined) return;
  if (bodyField(message, "in_reply_to") !== bodyField(request, "msg_id")) return;
  latestByClient.set(message.dest, { request, reply: message });
}
