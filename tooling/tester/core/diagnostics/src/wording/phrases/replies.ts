/** The facts, advice and steps about failed operations and unusable replies. */

import type { DropReason, Nanoseconds } from "@gossip-glomers/trace";
import { formatLost } from "../drops.ts";
import { capitalize, endSentence, pluralize, withArticle } from "../english.ts";
import { firstWords, quoteExcerpt } from "../excerpts.ts";
import type { BodyValue, NestedPhrase, Operand, Renderer } from "../params.ts";
import { formatRoughDuration, formatTime } from "../time.ts";
import { formatOperand, MAX_STEP_VALUE_CHARS } from "../values.ts";
import { rewordViolation } from "../violations.ts";

export interface ErrorReply {
  readonly code: string;
  /** The protocol's name for the code, such as `crash`. */
  readonly name: string | null;
  /** The node's own text. */
  readonly text: string | null;
  /** Whether the node's text was longer than `text`. */
  readonly isAbridged: boolean;
}

/** Why a call to a peer or a service did not return. */
type CallFailure = "no-reply" | "request-lost" | "reply-lost";

/** A node, and the type of the request that it received or sent. */
interface NodeRequest {
  readonly node: string;
  readonly type: string;
}

interface Call extends NodeRequest {
  readonly callee: string;
}

interface RepeatedCall extends Call {
  readonly count: number;
  /** Set if `count` may include calls made for other requests, because the trace cannot distinguish them. */
  readonly mayIncludeOthers?: true;
  readonly lastAt: Nanoseconds;
  readonly isAnswered: boolean;
  /** Set if every reply was an error with this code. */
  readonly code: number | null;
}

interface UnansweredCall extends Call {
  readonly outcome: CallFailure;
  /** Null if the network dropped neither message. */
  readonly reason: DropReason | null;
}

interface FailureReply {
  readonly node: string;
  /** One of the `outcome-` phrases. */
  readonly outcome: NestedPhrase;
}

export const REPLY_WORDING = {
  "too-few-succeeded": (p: { failedCount: number; totalCount: number; requiredShare: number }): string => {
    const required =
      p.requiredShare === 1 ? "all must succeed" : `the required success rate is ${p.requiredShare}`;
    return `${p.failedCount} of ${pluralize(p.totalCount, "operation")} did not succeed, but ${required}.`;
  },
  "first-to-fail": (p: { type: string; node?: string; isTypeInHeadline?: true }): string => {
    if (p.node === undefined) return `The first failure was ${withArticle(p.type)} request.`;
    if (p.isTypeInHeadline) return `The first failure was on ${p.node}.`;
    return `The first failure was ${withArticle(p.type)} request to ${p.node}.`;
  },
  "still-failing": (p: { type: string; node?: string; at: Nanoseconds }): string =>
    `At ${formatTime(p.at)}, ${withArticle(p.type)} request to ${p.node ?? "a node"} still failed.`,
  "call-unanswered": (p: UnansweredCall): string =>
    `${p.node} had sent ${quoteExcerpt(p.type || "a message", 2)} to ${p.callee}, ${formatCallOutcome(p)}.`,
  "was-down": (p: { node: string }): string => `${p.node} was down.`,
  "was-paused": (p: { node: string; at: Nanoseconds }): string =>
    `The test had paused ${p.node} at ${formatTime(p.at)}.`,
  "replied-with-failure": (p: FailureReply, renderer: Renderer): string =>
    `${p.node} ${renderer.phrase(p.outcome)}.`,
  "recorded-error": (p: { error: Operand }, renderer: Renderer): string =>
    `Its error was ${formatOperand(p.error, renderer, MAX_STEP_VALUE_CHARS)}.`,
  "failed-without-reason": (p: { node: string }): string => `${p.node} returned an error without a reason.`,
  "follow-up-unanswered": (p: NodeRequest): string =>
    `${p.node} replied to it, but the ${p.type} request that followed timed out.`,
  "sent-no-reply": (p: { node: string; isLate: boolean }): string =>
    `${p.node} did not reply${p.isLate ? " in time" : ""}.`,

  // Silences
  /**
   * `request` is the type of the client's request. Pass null if the node may have resumed work on that
   * request later. The sentence then says only that the node sent nothing before its next input.
   */
  "silent-after-reply": (p: Call & { isRefused: boolean; request: string | null }): string => {
    const silence = p.request === null ? "before its next input" : `more for that ${p.request} request`;
    return `${p.callee} ${p.isRefused ? "returned an error for" : "replied to"} ${p.node}'s ${nameType(p)}, and ${p.node} sent nothing ${silence}.`;
  },
  "silent-after-every-reply": (p: { callee: string; count: number }): string =>
    `The same happened after all ${p.count} replies from ${p.callee}.`,
  "silent-after-loss": (p: Call & { reason: DropReason | null; healedAt: Nanoseconds }): string =>
    `${p.node}'s ${nameType(p)} to ${p.callee} was ${formatLost(p.reason)}. After that fault ended at ${formatTime(p.healedAt)}, no node sent another a message.`,
  "repeated-call": (p: RepeatedCall): string => {
    const scope = p.mayIncludeOthers ? " for this or other requests" : "";
    const repeats = `${p.node} kept sending its ${nameType(p)} to ${p.callee}: ${p.count} times${scope}, until ${formatTime(p.lastAt)}.`;
    if (!p.isAnswered) return `${repeats} It got no reply.`;
    return p.code === null ? repeats : `${repeats} Every reply was error ${p.code}.`;
  },
  "answered-nothing-after": (p: NodeRequest & { from: string }): string =>
    `${p.node} did not reply to any request that arrived after ${p.from}'s ${nameType(p)}.`,
  "sent-after-request": (p: NodeRequest & { count: number }): string =>
    p.count === 0
      ? `${p.node} sent nothing at all after the unanswered ${p.type} request.`
      : `${p.node} still sent ${pluralize(p.count, "other message")} after the unanswered ${p.type} request.`,

  // Operations that ended in an exception
  "request-timed-out": (p: NodeRequest & { time: Nanoseconds }): string =>
    `${p.node} did not reply to ${withArticle(p.type)} request within ${formatRoughDuration(p.time)}.`,
  "replied-with-unexpected-error": (p: NodeRequest & { error: ErrorReply }, renderer: Renderer): string =>
    endSentence(
      `${p.node} replied to ${withArticle(p.type)} request with ${renderer.phrase({ id: "error-reply", params: p.error })}`,
    ),
  "ended-in-exception": (p: NodeRequest): string =>
    `${capitalize(withArticle(p.type))} request ended with an error that this workload does not expect.`,
  /** `excerpt` is the start of the exception's message. */
  "client-reported": (p: { node: string; excerpt: string }): string => endSentence(capitalize(p.excerpt)),

  // Replies that a client could not match to its request
  "reply-addresses-not-swapped": (p: NodeRequest): string =>
    `${formatReplied(p)} without swapping src and dest.`,
  "reply-misaddressed": (p: { node: string; client: string; to: string }): string =>
    `${p.node} sent the reply for ${p.client} to ${p.to} instead.`,
  "in-reply-to-missing": (p: NodeRequest): string => `${formatReplied(p)} without in_reply_to.`,
  "in-reply-to-is-string": (p: NodeRequest & { excerpt: string }): string =>
    `${formatReplied(p)} with in_reply_to as a string, ${p.excerpt}.`,
  "in-reply-to-wrong": (p: NodeRequest & { excerpt: string }): string =>
    `${formatReplied(p)} with the wrong in_reply_to, ${p.excerpt}.`,
  "request-has-msg-id": (p: { msgId: number }): string => `It must be ${p.msgId}, the msg_id of the request.`,

  // Error codes
  "error-code-missing": (p: { node: string }): string => `${p.node} returned an error that has no code.`,
  "error-code-unknown": (p: { node: string; excerpt: string }): string =>
    `${p.node} returned error code ${p.excerpt}, which Maelstrom cannot use.`,
  "type-always-refused": (p: NodeRequest & { count: number }): string =>
    `${p.node} returned an error for all ${p.count} ${p.type} requests.`,
  "advice-code-is-number": "The code is a string, and must be a number.",

  // Replies that a client cannot use
  "advice-client-drops-reply": "The client drops such a reply and keeps waiting.",
  "advice-swap-src-and-dest": "Set the reply's src to the request's dest, and its dest to the request's src.",
  "detail-message": (p: { messageId: number; json: string }): string => `message ${p.messageId}: ${p.json}`,
  /** `to` is null if the reply went to the client that had asked. */
  "step-unmatched-reply": (p: { node: string; to: string | null; inReplyTo: BodyValue | null }): string => {
    const reference = p.inReplyTo === null ? "without in_reply_to" : `with in_reply_to ${p.inReplyTo.json}`;
    return `${p.node} replies${p.to === null ? "" : ` to ${p.to}`} ${reference}`;
  },
  "advice-use-known-error-code":
    "The checker must assume that the operation may have happened, which makes the check weaker. If it had no effect, return a definite error code, such as 11.",

  // How an operation failed, as verb phrases
  "outcome-malformed-reply": "sent a malformed reply",
  "outcome-unusable-reply": "sent no reply that the client could use",
  "outcome-error-reply": (reply: ErrorReply, renderer: Renderer): string =>
    `returned ${renderer.phrase({ id: "error-reply", params: reply })}`,
  "outcome-error-text": (p: { text: string }): string =>
    `returned the error ${quoteExcerpt(rewordViolation(p.text), 8)}`,
  "outcome-error-name": (p: { error: Operand }, renderer: Renderer): string =>
    `returned the error ${firstWords(formatOperand(p.error, renderer, MAX_STEP_VALUE_CHARS), 1)}`,
} as const;

function nameType({ type }: { readonly type: string }): string {
  return type === "" ? "message" : quoteExcerpt(type, 2);
}

function formatReplied({ node, type }: NodeRequest): string {
  return `${node} replied to ${withArticle(type)} request`;
}

function formatCallOutcome({ outcome, reason }: UnansweredCall): string {
  if (outcome === "no-reply") return "which did not reply in time";
  return `but the ${outcome === "request-lost" ? "request" : "reply"} was ${formatLost(reason)}`;
}
