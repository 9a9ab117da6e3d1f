/** Proofs of the claims about failed operations and unusable replies. */
import { type Operation, printExactJson } from "@gossip-glomers/history";
import { errorDefinition } from "@gossip-glomers/protocol";
import type { ErrorReply } from "../../src/exceptions/client-failure.ts";
import type { REPLY_CLAIMS } from "../../src/replies/claims.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import { truncateLine } from "../../src/wording/excerpts.ts";
import type { Phrase } from "../../src/wording/phrase.ts";
import { exempting, type ProofsOf } from "./proof.ts";
import {
  hasType,
  isOnLink,
  isQuotationOf,
  listCompletions,
  NEVER,
  type RawMessage,
  type RawTrace,
  wasDelivered,
} from "./raw-trace.ts";

const NOT_WORDED = "The sentence does not depend on it.";

export const REPLY_PROOFS: ProofsOf<typeof REPLY_CLAIMS> = {
  "never-succeeded": ({ type, attemptCount }, raw) => {
    const attempts = listCompletions(raw).filter(({ op }) => op.f === type);
    return attempts.length === attemptCount && attempts.every(({ op }) => op.type !== "ok");
  },

  "too-few-succeeded": ({ failedCount, totalCount, requiredShare }, raw) => {
    const invocations = raw.events.filter(
      (event) => event.kind === "op" && event.op.type === "invoke" && event.op.process !== "nemesis",
    );
    const okCount = listCompletions(raw).filter(({ op }) => op.type === "ok").length;
    const areCountsRight = invocations.length === totalCount && okCount === totalCount - failedCount;
    return areCountsRight && okCount / totalCount < requiredShare && requiredShare <= 1;
  },

  "first-to-fail": ({ type, node }, raw) => {
    const first = listCompletions(raw).find(({ op }) => op.type !== "ok" && op.f === type);
    return first !== undefined && first.node === node;
  },

  // Cites the call, and then its reply if that was lost. So only the last cited message can have been
  // dropped.
  "call-unanswered": (claim, raw) => {
    const { call } = raw.cited(claim, "call");
    if (!isOnLink(call, claim.node, claim.callee) || !hasType(call, claim.type)) return false;

    const lastCited = raw.lastCited(claim);
    if (!hasDropReason(raw, lastCited, claim.reason)) return false;

    if (claim.outcome === "request-lost") return !wasDelivered(call);
    if (claim.outcome === "reply-lost") return lastCited === raw.replyTo(call);
    return claim.outcome === "no-reply" && didClientTimeOutDuring(raw, call);
  },

  "was-down": ({ node }, raw) =>
    raw.events.some(
      (event) =>
        event.kind === "drop" && event.reason === "down" && findMessage(raw, event.id)?.dest === node,
    ),

  "was-paused": ({ node, at }, raw) =>
    raw.events.some((event) => {
      if (event.kind !== "op" || event.op.f !== "pause" || event.at !== at) return false;
      return event.op.value instanceof Map && event.op.value.has(node);
    }),

  "replied-with-failure": exempting(
    { "outcome.params.isAbridged": NOT_WORDED },
    ({ node, outcome }: ClaimOf<"replied-with-failure">, raw) =>
      listOutcomes(raw, node).some(
        ({ op, reply }) => op.type !== "ok" && describesFailure(outcome, op, reply),
      ),
  ),

  "failed-without-reason": ({ node }, raw) =>
    listOutcomes(raw, node).some(({ op }) => op.type === "fail" && !Array.isArray(op.error)),

  // A follow-up is a later RPC of the same operation, such as the commit after a poll.
  "follow-up-unanswered": (claim, raw) => {
    const { followUp } = raw.cited(claim, "followUp");
    if (followUp.dest !== claim.node || followUp.body.type !== claim.type) return false;

    // A client has one operation at a time, so its next completion is that of the follow-up's operation.
    const completion = listCompletions(raw).find(
      (event) => event.client === followUp.src && event.at > raw.timeAt(followUp.sendPosition),
    );
    // The completion names the reply to the first RPC. Message ids grow in the order of sending.
    if (completion?.reply === undefined || completion.reply > followUp.id) return false;

    const replyArrivedAt = raw.timeAt(raw.replyTo(followUp)?.arrivalPosition ?? NEVER);
    return replyArrivedAt >= completion.at;
  },

  "sent-no-reply": ({ node }, raw) => listOutcomes(raw, node).some(({ reply }) => reply === undefined),

  "request-timed-out": ({ node, type, time }, raw) =>
    listOutcomes(raw, node).some(({ op, reply }) => {
      if (reply !== undefined || op.f !== type) return false;
      const invocation = raw.events.findLast(
        (event) => event.kind === "op" && event.op.process === op.process && event.op.index < op.index,
      );
      return invocation !== undefined && op.time - invocation.at === time;
    }),

  "replied-with-unexpected-error": exempting(
    { "error.isAbridged": NOT_WORDED },
    ({ node, type, error }: ClaimOf<"replied-with-unexpected-error">, raw) =>
      listOutcomes(raw, node).some(({ op, reply }) => op.f === type && quotesError(error, reply)),
  ),

  "ended-in-exception": ({ node, type }, raw) =>
    listOutcomes(raw, node).some(({ op }) => op.f === type && op.exception !== undefined),

  "client-reported": ({ node, excerpt }, raw) =>
    listOutcomes(raw, node).some(
      ({ op }) => op.exception !== undefined && isQuotationOf(excerpt, op.exception.message),
    ),

  "init-reply-has-wrong-src": (claim, raw) => {
    const { init, reply } = raw.cited(claim, "init", "reply");
    const isInit = init.dest === claim.node && init.body.type === "init";
    return isInit && isOnLink(reply, claim.src, init.src) && claim.src !== claim.node;
  },

  "reply-addresses-not-swapped": (claim, raw) => {
    const { request, reply } = raw.cited(claim, "request", "reply");
    const isRequest = request.dest === claim.node && request.body.type === claim.type;
    return isRequest && isOnLink(reply, request.src, request.dest);
  },

  "reply-misaddressed": (claim, raw) => {
    const { request, reply } = raw.cited(claim, "request", "reply");
    return (
      isOnLink(request, claim.client, claim.node) &&
      isOnLink(reply, claim.node, claim.to) &&
      claim.to !== claim.client &&
      reply.body.in_reply_to === request.body.msg_id
    );
  },

  "in-reply-to-missing": (claim, raw) => {
    const { request, reply } = raw.cited(claim, "request", "reply");
    return isExchange(claim, request, reply) && reply.body.in_reply_to === undefined;
  },

  "in-reply-to-is-string": (claim, raw) => {
    const { request, reply } = raw.cited(claim, "request", "reply");
    if (!isExchange(claim, request, reply)) return false;
    const inReplyTo = reply.body.in_reply_to;
    return typeof inReplyTo === "string" && quotesJson(claim.excerpt, inReplyTo);
  },

  "in-reply-to-wrong": (claim, raw) => {
    const { request, reply } = raw.cited(claim, "request", "reply");
    if (!isExchange(claim, request, reply)) return false;
    const inReplyTo = reply.body.in_reply_to;
    return inReplyTo !== request.body.msg_id && quotesJson(claim.excerpt, inReplyTo);
  },

  "request-has-msg-id": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    return request.body.msg_id === claim.msgId;
  },

  "error-code-missing": (claim, raw) => {
    const { src, body } = raw.cited(claim, "reply").reply;
    return src === claim.node && body.type === "error" && body.code === undefined;
  },

  "error-code-unknown": (claim, raw) => {
    const { src, body } = raw.cited(claim, "reply").reply;
    const isKnown = typeof body.code === "number" && errorDefinition(body.code).name !== "unknown";
    return src === claim.node && body.type === "error" && !isKnown && quotesJson(claim.excerpt, body.code);
  },
};

/** A null `reason` states that the message was never dropped. */
function hasDropReason(raw: RawTrace, message: RawMessage, reason: string | null): boolean {
  const drops = raw.events.flatMap((event) =>
    event.kind === "drop" && event.id === message.id ? event : [],
  );
  return reason === null ? drops.length === 0 : drops.some((drop) => drop.reason === reason);
}

/**
 * Whether a node made a call for a client's request, and that client timed out before the call returned. A
 * call is for the request that was the node's latest input.
 */
function didClientTimeOutDuring(raw: RawTrace, call: RawMessage): boolean {
  const latestInput = raw.events.findLast(
    (event, position) =>
      position < call.sendPosition && event.kind === "recv" && findMessage(raw, event.id)?.dest === call.src,
  );
  if (latestInput?.kind !== "recv") return false;
  const completion = listCompletions(raw).find(({ request }) => request === latestInput.id);
  if (completion === undefined || completion.reply !== undefined) return false;
  // The call's reply may still arrive after the client has timed out.
  const replyArrivedAt = raw.timeAt(raw.replyTo(call)?.arrivalPosition ?? NEVER);
  return completion.op.time <= replyArrivedAt;
}

interface Outcome {
  readonly op: Operation;
  readonly reply: RawMessage | undefined;
}

/**
 * Lists a node's completed operations. An operation belongs to the node that replied, which may be a leader.
 * If there was no reply, it belongs to the node that was asked.
 */
function listOutcomes(raw: RawTrace, node: string): readonly Outcome[] {
  const outcomes: Outcome[] = [];
  for (const event of listCompletions(raw)) {
    const reply = findMessage(raw, event.reply);
    if ((reply?.src ?? event.node) === node) outcomes.push({ op: event.op, reply });
  }
  return outcomes;
}

function findMessage(raw: RawTrace, id: number | undefined): RawMessage | undefined {
  return raw.messages.find((message) => message.id === id);
}

/** Whether the phrase for an operation's outcome agrees with the history and with the node's reply. */
function describesFailure(outcome: Phrase, op: Operation, reply: RawMessage | undefined): boolean {
  // The history records an error as a keyword and a text: `[:not-supported "cas is not supported yet"]`.
  const [keyword, text] = Array.isArray(op.error) ? op.error : [];
  switch (outcome.id) {
    case "outcome-error-reply":
      return quotesError(outcome.params, reply);
    case "outcome-error-text":
      return typeof text === "string" && outcome.params.text === truncateLine(text);
    case "outcome-error-name":
      return outcome.params.error === keyword?.name;
    case "outcome-malformed-reply":
    case "outcome-unusable-reply":
      return op.exception !== undefined;
    default:
      return false;
  }
}

function quotesError({ code, name, text }: ErrorReply, reply: RawMessage | undefined): boolean {
  if (reply?.body.type !== "error" || code !== String(reply.body.code)) return false;
  const isNameRight = name === null || name === errorDefinition(reply.body.code).name;
  return isNameRight && (text === null || isQuotationOf(text, String(reply.body.text)));
}

function quotesJson(excerpt: string, field: RawMessage["body"]): boolean {
  return isQuotationOf(excerpt, printExactJson(field));
}

/** Whether the request has the claim's type, and the reply goes from the claim's node back to that client. */
function isExchange(
  claim: { readonly node: string; readonly type: string },
  request: RawMessage,
  reply: RawMessage,
): boolean {
  return request.body.type === claim.type && isOnLink(reply, claim.node, request.src);
}
