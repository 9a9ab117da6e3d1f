/**
 * Determines from the trace why a client's operation ended in a timeout or an exception.
 *
 * The history has only the exception's text, which is for people. The messages say more: an operation with no
 * reply timed out, and one with a reply got either an error or a body that breaks the schema.
 */

import {
  bodyField,
  exchangeOf,
  isClient,
  Journal,
  Keyword,
  type Operation,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { errorDefinition } from "@gossip-glomers/protocol";
import { findSchemaViolation } from "../triage/schema-violation.ts";
import { abbreviateError } from "../wording/excerpts.ts";
import { classifyMaelstromException } from "./maelstrom-text.ts";

export type Failure = "timeout" | "error-reply" | "malformed-reply" | "other";

/** Returns null if the operation succeeded, or ended in an error that its workload expects. */
export function classifyFailure(run: Run, op: Operation): Failure | null {
  // Some workloads record a timeout as an error, and others as an exception.
  if (op.error instanceof Keyword && op.error.name === "net-timeout") return "timeout";
  if (op.exception === undefined) return null;
  const { request, reply } = findLastExchange(run, op);
  // A history of the real Maelstrom may not link an operation to its request.
  if (request === undefined) return classifyMaelstromException(op.exception.message);
  if (reply === undefined) return "timeout";
  if (typeOf(reply) === "error") return "error-reply";
  return findSchemaViolation(run, request, reply) === null ? "other" : "malformed-reply";
}

export function isTimeout(run: Run, op: Operation): boolean {
  return classifyFailure(run, op) === "timeout";
}

interface Exchange {
  readonly request: SendEvent | undefined;
  readonly reply: SendEvent | undefined;
}

/**
 * Returns the RPC in which an operation failed. The trace links an operation only to its first RPC, but a
 * Kafka poll, for example, is followed by a commit.
 */
export function findLastExchange(run: Run, op: Operation): Exchange {
  const { request, reply } = findFollowUps(run).get(op.index) ?? exchangeOf(run, op.index);
  if (request === undefined || reply !== undefined) return { request, reply };
  // A trace that is reconstructed from Maelstrom's journal links no reply to an indeterminate operation.
  const journal = Journal.of(run);
  const msgId = bodyField(request, "msg_id");
  const arrival = journal
    .deliveriesTo(request.src)
    .find(
      ({ message, position }) =>
        bodyField(message, "in_reply_to") === msgId && journal.timeAt(position) < op.time,
    );
  return { request, reply: arrival?.message };
}

/** Returns the RPC in which an operation failed, if that was not its first. */
export function findFailedFollowUp(run: Run, op: Operation): Exchange | undefined {
  return hasFailed(op) ? findFollowUps(run).get(op.index) : undefined;
}

function hasFailed({ type }: Operation): boolean {
  return type === "fail" || type === "info";
}

/**
 * Maps the index of each operation that failed after several RPCs to the last of them. A client has one RPC
 * open at a time, so one pass that tracks each client's latest exchange finds them all.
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
      // `request` and `reply` are those of the operation's first RPC. Without a reply, none followed.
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

/** Names the node that replied, which may differ from the one that was asked. A bare history has no nodes. */
export function findReplier(run: Run, op: Operation): string {
  const asked = run.operationEvents.get(op.index)?.node;
  return findLastExchange(run, op).reply?.src ?? asked ?? `process ${op.process}`;
}

export interface ErrorReply {
  readonly code: string;
  /** The protocol's name for the code, such as `crash`. */
  readonly name: string | null;
  /** The node's own text. */
  readonly text: string | null;
  /** Whether the node's text was longer than `text`. */
  readonly isAbridged: boolean;
}

/** The error's text shares a headline with its code and name. */
const MAX_ERROR_WORDS = 7;

/** Returns the error that the node replied with, or null if the trace shows none. */
export function findErrorReply(run: Run, op: Operation): ErrorReply | null {
  const { reply } = findLastExchange(run, op);
  if (reply === undefined || typeOf(reply) !== "error") return null;
  const code = bodyField(reply, "code");
  if (code === undefined) return null;
  const registered = typeof code === "number" ? errorDefinition(code).name : "unknown";
  const identity = { code: String(code), name: registered === "unknown" ? null : registered };

  const text = bodyField(reply, "text");
  const addsInformation = typeof text === "string" && text.trim() !== "" && text !== registered;
  if (!addsInformation) return { ...identity, text: null, isAbridged: false };
  const quotation = abbreviateError(text, MAX_ERROR_WORDS);
  return { ...identity, text: quotation, isAbridged: quotation !== text.trim().replace(/\s+/g, " ") };
}
