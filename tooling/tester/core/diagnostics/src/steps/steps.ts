/**
 * Turns a run's events into story steps. This file has the basic ones: a client's request, its reply, and a
 * message between nodes. Each step's text is derived from the event, and the caller adds only marks:
 *
 *     const steps = [
 *       requestStep(run, add, { gives: ["n0"] }),
 *       messageStep(run, lostMessage, { isRootCause: true }),
 *       focusStep(run, replyStep(run, read, { isWrong: true }), { on: "element", element: 5 }),
 *     ];
 *
 * List the most important steps first. `buildFindings` drops the surplus, adds context, and sorts them.
 */

import { ASK_AGAIN, isSameDatum, isTimeout } from "@gossip-glomers/checkers";
import {
  bodyField,
  exchangeOf,
  findFailedFollowUp,
  findLastExchange,
  findOutcome,
  isClient,
  isVector,
  type Operation,
  printExactJson,
  type Run,
  type SendEvent,
  senderOf,
  toName,
  typeOf,
} from "@gossip-glomers/trace";
import { isReplierUnproven } from "../evidence/handling.ts";
import { findInvocation, nameClient } from "../evidence/operations.ts";
import { classifyFailure, findErrorReply } from "../exceptions/client-failure.ts";
import type { Step, StepFields } from "../finding/story.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import { truncate } from "../wording/excerpts.ts";
import { nodeValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { Replier } from "../wording/phrases/steps.ts";
import { MAX_STEP_VALUE_CHARS } from "../wording/values.ts";
import { describeError, describeReply, describeRequest } from "./describe-operation.ts";

/** Steps quote the raw messages for these Kafka operations, because the history records only a summary. */
const QUOTED_LOG_FUNCTIONS: ReadonlySet<string> = new Set([
  "assign",
  "poll",
  "list-committed-offsets",
  ASK_AGAIN,
]);

const UNKNOWN_NODE = "a node";

type Mark = "gives" | "takes" | "isWrong" | "isContradicted" | "isRootCause";

/**
 * The step fields that a caller may set. All other fields are derived from the run. They are typed as
 * `never`, so that `...marks` cannot overwrite them.
 */
export type StepMarks = Partial<Pick<Step, Mark>> & {
  readonly [Field in Exclude<keyof Step, Mark>]?: never;
};

/**
 * Asserts that the step's phrase was derived from the cited event. layers.test.ts lists the files that may
 * call this.
 */
export function cite(step: StepFields): Step {
  return step as Step;
}

/** `c4 asks n0 to write 7`. Accepts the operation's invocation or its completion. */
export function requestStep(run: Run, operation: Operation, marks: StepMarks = {}): Step {
  const invocation = findInvocation(run, operation);
  const event = run.operationEvents.get(operation.index);
  const node = event?.node;
  const client = nameClient(run, operation);
  // A history without a trace names no nodes: `process 1 reads key 0` instead of `c1 asks n0 to read key 0`.
  const isThirdPerson = node === undefined;
  const { f, value } = invocation;
  const argument = run.hasImplicitKey && isVector(value) ? (value[1] ?? null) : value;
  const request = describeRequest({ f, value: argument }, isThirdPerson);
  const asks =
    node === undefined
      ? phrase("step-invokes", { client, request })
      : phrase("step-requests", { client, request, node });
  return cite({
    role: "request",
    phrase: quoteLogRequest(run, invocation) ?? asks,
    at: invocation.time,
    ...(node === undefined ? {} : { node }),
    operation: invocation.index,
    ...(event?.request === undefined ? {} : { message: event.request }),
    ...marks,
  });
}

/** Describes an invocation without naming the node, for views that already show it: `c4 writes 7`. */
export function describeInvocation(run: Run, operation: Operation): Phrase {
  const client = nameClient(run, operation);
  return phrase("step-invokes", { client, request: describeRequest(findInvocation(run, operation), true) });
}

/**
 * Quotes the raw message of a Kafka request. The history omits details such as the offsets in a `poll`, or
 * the `list_committed_offsets` request behind an `assign`.
 */
function quoteLogRequest(run: Run, { f, index }: Operation): Phrase | null {
  const { request } = exchangeOf(run, index);
  if (!QUOTED_LOG_FUNCTIONS.has(f) || request === undefined || typeOf(request) === "assign") return null;
  return phrase("step-sends-body", { from: senderOf(request), to: request.dest, body: excerptBody(request) });
}

/** `n0 returns 7`, or `n0 does not reply`. */
export function replyStep(run: Run, completion: Operation, marks: StepMarks = {}): Step {
  const event = run.operationEvents.get(completion.index);
  // An operation may make several RPCs, such as a poll followed by a commit. If a follow-up RPC failed, show
  // that RPC instead of the first.
  const followUp = findFailedFollowUp(run, completion);
  const replyId = followUp === undefined ? event?.reply : followUp.reply?.id;
  const reply = replyId === undefined ? undefined : run.messages.get(replyId);
  // Prefer the reply's actual sender, because a leader may reply on another node's behalf.
  const node = senderOf(reply) ?? event?.node;
  const replier: Replier =
    node === undefined ? { node: nameClient(run, completion), isClient: true } : { node };
  // A missing reply message does not prove that the node was silent, because a history without a trace has no
  // messages. Check the completion too.
  const hasNoOutcome = () => completion.type === "info" || isTimeout(run, completion);
  // In a Maelstrom history, a reply may not be linked to its operation. The operation's exception can still
  // show that the client received a reply and rejected it.
  const hasRejectedReply = () => {
    const failure = classifyFailure(run, completion);
    return failure === "malformed-reply" || failure === "error-reply";
  };
  const isUnanswered = replyId === undefined && hasNoOutcome() && !hasRejectedReply();
  return cite({
    role: isUnanswered ? "silence" : "answer",
    phrase: isUnanswered
      ? describeSilence(replier, followUp?.request, mayBeAnsweredLate(run, completion))
      : describeOutcome(run, completion, isReplierUnproven(run, reply) ? { node: UNKNOWN_NODE } : replier),
    // Use the reply's send time, because the node's state may change while the reply is in flight.
    at: reply?.at ?? completion.time,
    ...(node === undefined ? {} : { node }),
    operation: completion.index,
    ...(replyId === undefined ? {} : { message: replyId }),
    ...marks,
  });
}

/** Whether the node may have replied, but too late to prevent the client's timeout. */
export function mayBeAnsweredLate(run: Run, completion: Operation): boolean {
  const { request } = findLastExchange(run, completion);
  const kind = request && findOutcome(run, request, completion.time - 1).kind;
  return kind === "late" || kind === "possibly-late";
}

function describeSilence(replier: Replier, followUp: SendEvent | undefined, isLate: boolean): Phrase {
  if (followUp === undefined) return phrase("step-no-reply", { ...replier, isLate });
  return phrase("step-no-reply-to-follow-up", { node: replier.node, type: typeOf(followUp), isLate });
}

/**
 * Whether the reply is just an acknowledgement with no result, such as `write_ok`. In that case, the
 * invocation and completion have the same value.
 */
function isAcknowledgement(run: Run, completion: Operation): boolean {
  const { f, type, value } = completion;
  if (type !== "ok" || f === "read" || value === null) return false;
  // Exclude transactions that contain reads. If every read returns null, the completion equals the
  // invocation, but those nulls are still results.
  if (isVector(value) && value.some((microOp) => isVector(microOp) && toName(microOp[0]) === "r"))
    return false;
  return isSameDatum(findInvocation(run, completion).value, value);
}

function describeOutcome(run: Run, completion: Operation, replier: Replier): Phrase {
  const { f, type, value, error, exception } = completion;
  if (exception !== undefined) {
    const reply = findErrorReply(run, completion);
    if (reply !== null)
      return phrase("step-replies-error", { ...replier, reply: phrase("error-reply", reply) });
    const isMalformed = classifyFailure(run, completion) === "malformed-reply";
    return phrase(isMalformed ? "step-malformed-reply" : "step-unusable-reply", replier);
  }
  if (type !== "ok")
    return phrase("step-rejects", { ...replier, reason: error === undefined ? null : describeError(error) });
  const logReply = QUOTED_LOG_FUNCTIONS.has(f) ? exchangeOf(run, completion.index).reply : undefined;
  if (logReply !== undefined) {
    return phrase("step-sends-body", { from: replier.node, to: logReply.dest, body: excerptBody(logReply) });
  }
  if (isAcknowledgement(run, completion)) return phrase("step-confirms", replier);
  const argument = findInvocation(run, completion).value;
  // Handle keyless reads here, because `describeReply` would mistake a two-element set for a register's
  // `[key value]`.
  if (f === "read" && argument === null)
    return phrase("step-replies", {
      ...replier,
      reply: phrase("reply-value", { value: nodeValue(run, value) }),
    });
  return phrase("step-replies", { ...replier, reply: describeReply(run, completion) });
}

/**
 * Returns a step such as `n0 sends n1 "gossip"`, with the reason if the message was not delivered. For a
 * client's message, returns the operation's request or reply step.
 */
export function messageStep(run: Run, messageOrId: SendEvent | number, marks: StepMarks = {}): Step {
  const message = typeof messageOrId === "number" ? run.messages.get(messageOrId) : messageOrId;
  if (message === undefined) throw new Error(`messageStep: the run has no message ${messageOrId}`);
  const { id, dest, at } = message;
  // If a node forgot to swap `src` and `dest` in a reply, draw the addresses that it wrote.
  const src = message.writer === dest ? message.src : senderOf(message);
  if (isClient(src) || isClient(dest)) return clientMessageStep(run, message, marks);

  const type = bodyField(message, "type");
  const sends = phrase("step-sends", { from: src, to: dest, type: typeof type === "string" ? type : null });
  const common = { at, node: src, to: dest };
  const deliveredAt = run.deliveries.get(id);
  if (deliveredAt !== undefined)
    return cite({ role: "told", phrase: sends, ...common, arrives: deliveredAt, message: id, ...marks });

  // `reason` is null if the message was not dropped, but was still in flight when the run ended.
  const reason = run.drops.get(id)?.reason ?? null;
  const undelivered =
    reason === null && run.isReconstructed
      ? phrase("step-but-never-arrives", { step: sends })
      : phrase("step-undelivered", { step: sends, to: dest, reason });
  return cite({ role: "lost", phrase: undelivered, ...common, message: id, ...marks });
}

function clientMessageStep(run: Run, message: SendEvent, marks: StepMarks): Step {
  const { id, dest, at, body } = message;
  const src = isClient(dest) ? senderOf(message) : message.src;
  for (const { op, request, reply } of run.operationEvents.values()) {
    if (request === id) return requestStep(run, op, marks);
    // Skip `replyStep` if a follow-up RPC failed, because it would describe that failure instead of this
    // reply.
    if (reply === id && findFailedFollowUp(run, op) === undefined) return replyStep(run, op, marks);
  }
  // The message belongs to no operation. Examples are `init` and a misaddressed reply.
  const isRequest = isClient(src);
  const type = bodyField(message, "type");
  const summary =
    typeof type === "string" ? { type } : { json: truncate(printExactJson(body), MAX_STEP_VALUE_CHARS) };
  return cite({
    role: isRequest ? "request" : "answer",
    phrase: phrase(isRequest ? "step-client-message" : "step-message-to-client", {
      from: isReplierUnproven(run, message) ? UNKNOWN_NODE : src,
      to: dest,
      body: summary,
    }),
    at,
    node: isRequest ? dest : src,
    message: id,
    ...marks,
  });
}
