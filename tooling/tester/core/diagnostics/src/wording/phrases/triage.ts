/**
 * The wording of triage findings, such as crashes and missing replies. Advice is given only where the run
 * supports it.
 */

import type { Nanoseconds, SourceLocation } from "@gossip-glomers/trace";
import { endSentence, joinWithAnd, listNodes, pluralize, withArticle } from "../english.ts";
import { formatExitStatus } from "../exit-status.ts";
import type { BodyValue } from "../params.ts";
import { formatRoughDuration, formatTime } from "../time.ts";
import { formatBodyValue } from "../values.ts";

export interface MaelstromViolation {
  readonly problem: "missing-field" | "extra-field" | "wrong-value";
  readonly field: string;
}

interface MalformedInHistory {
  readonly node: string;
  readonly type: string;
  readonly violation: MaelstromViolation | null;
}

function describeViolation(violation: MaelstromViolation | null): string {
  switch (violation?.problem) {
    case "missing-field":
      return `is missing the field "${violation.field}"`;
    case "extra-field":
      return `has an unexpected field, "${violation.field}"`;
    case "wrong-value":
      return `has an invalid value in "${violation.field}"`;
    case undefined:
      return "does not match its schema";
  }
}

interface ErrorCount {
  readonly nodes: readonly string[];
  readonly text: string;
  readonly count: number;
  readonly frame: SourceLocation | null;
}

interface ReplyParams {
  readonly node: string;
  /** The type of the request. */
  readonly type: string;
  /** Set if the library rejected the handler's result, so that the reply was never sent. */
  readonly isUnsent?: true;
}

interface InvalidField extends ReplyParams {
  readonly name: string;
  /** The library's description of what the handler returned, such as a promise. */
  readonly cause?: string;
}

function nameReply({ node, type, isUnsent }: ReplyParams): string {
  return isUnsent ? `The ${type} handler's reply` : `${node}'s reply to ${withArticle(type)} request`;
}

function describeCause(type: string, cause: string): string {
  return endSentence(`The ${type} handler returned an invalid reply: ${cause}`);
}

/** Puts a node's text in quotation marks, unless it has some itself. */
function quote(text: string): string {
  return text.includes('"') ? text : `"${text}"`;
}

function nameMessage(type: string): string {
  return type === "" ? "a message without a type" : `${withArticle(type)} message`;
}

/**
 * Shortens an absolute path to its file name. Relative paths are already short and stay unchanged. In virtual
 * time, they start at the user's directory.
 */
export function shortenPath(file: string): string {
  const isAbsolute = /^(\w+:|[\\/])/.test(file);
  return isAbsolute ? (file.split(/[\\/]/).at(-1) ?? "") : file;
}

export const TRIAGE_WORDING = {
  "raised-at": (p: { node: string; file: string; line: number }): string =>
    `The error occurred at ${shortenPath(p.file)}:${p.line}.`,
  /** `type` is the request's type. It is null if the node threw while registering its handlers. */
  "threw-in-setup": (p: { node: string; type: string | null; text: string }): string =>
    endSentence(
      `${p.node} ${p.type === null ? "could not start" : `failed to handle ${p.type}`}: ${quote(p.text)}`,
    ),
  "raised-in-handler": (p: { source: SourceLocation }): string =>
    `The handler is at ${shortenPath(p.source.file)}:${p.source.line}.`,
  "exited-silently": (p: { node: string; status: number }): string =>
    `${p.node} exited with ${formatExitStatus(p.status)}, and logged nothing.`,
  "exited-before-any-message": (p: { node: string }): string => `${p.node} had not received any message yet.`,
  "open-request-unanswered": (p: { name: string; client: string }): string =>
    `${p.client}'s pending ${p.name} request got no reply.`,
  "type-never-answered": (p: { request: string; answered: string }): string =>
    `No ${p.request} request got a reply, although every ${p.answered} request did.`,
  "requests-never-answered": (p: {
    counts: readonly { type: string; count: number }[];
    node: string;
    at: Nanoseconds;
  }): string => {
    const requests = joinWithAnd(p.counts.map(({ type, count }) => pluralize(count, `${type} request`)));
    const isOne = p.counts.length === 1 && p.counts[0]?.count === 1;
    return `${requests} ${isOne ? "got no reply. It" : "got no reply. The first"} reached ${p.node} at ${formatTime(p.at)}.`;
  },
  "each-waited-during-loss": "Each time, a message from or to the node was lost while the client waited.",
  "request-skipped": (p: {
    node: string;
    type: string;
    client: string;
    isTypeServedLater: boolean;
  }): string => {
    // Another node may have sent the later replies.
    const others = p.isTypeServedLater ? "later ones" : "other request types later";
    return `${p.node} never replied to ${withArticle(p.type)} request from ${p.client}, although ${others} got a reply.`;
  },
  "request-unanswered": (p: { node: string; type: string; client: string }): string =>
    `${p.node} never replied to ${withArticle(p.type)} request from ${p.client}.`,
  "request-still-in-progress": (p: { node: string; type: string; client: string }): string =>
    `${p.node} was still working when the run ended, and had not yet replied to ${withArticle(p.type)} request from ${p.client}.`,
  "kept-calling-services": (p: { count: number; duration: Nanoseconds }): string =>
    `In the ${formatRoughDuration(p.duration)} after that request, it called services ${p.count} times without a pause.`,
  "never-replied": (p: { node: string }): string => `${p.node} never replied to a client.`,
  "replied-only-to-init": (p: { node: string; type: string }): string =>
    `${p.node} replied to init, but not to ${p.type}.`,
  "stopped-replying": (p: { node: string; count: number }): string =>
    `${p.node} stopped responding: ${pluralize(p.count, "request")} got no reply.`,
  "logged-nothing-then": (p: { node: string }): string => `${p.node} wrote nothing to stderr at that time.`,

  "reply-lacks-newline": (p: { node: string; client: string }): string =>
    `${p.node} printed its reply to ${p.client} without a newline, so it was never read.`,
  /** `type` is the type of the reply. */
  "reply-unrequested": (p: { node: string; client: string; type: string }): string =>
    `${p.node} sent ${p.client} ${nameMessage(p.type)}, but ${p.client} had not requested it.`,

  "never-succeeded": (p: {
    type: string;
    attemptCount: number;
    countOfAllTypes?: number;
    isBeforeFinalPhase?: boolean;
  }): string => {
    const period = p.isBeforeFinalPhase ? " before the final phase" : "";
    if (p.countOfAllTypes !== undefined)
      return `None of the ${p.countOfAllTypes} requests of any type${period} succeeded.`;
    if (p.attemptCount === 1) return `The only ${p.type} request${period} did not succeed.`;
    return `None of the ${p.attemptCount} ${p.type} requests${period} succeeded.`;
  },

  "type-rejected": (p: { type: string; code: number; count: number; total: number; node?: string }): string =>
    `${p.count === p.total ? "All" : `${p.count} of`} ${p.total} ${p.type} requests${p.node === undefined ? "" : ` to ${p.node}`} returned error ${p.code}.`,

  crashed: ({ node, text }: { node: string; text: string }): string =>
    endSentence(`${node} crashed: ${quote(text)}`),
  "logged-error-repeatedly": (p: { node: string; count: number; text: string }): string =>
    `${p.node} logged ${p.count} errors like ${quote(p.text)}.`,
  "error-logged": (p: ErrorCount): string => `${listNodes(p.nodes)} logged ${describeErrors(p)}.`,
  "last-error-logged": (p: { text: string }): string => `The last exception in its log is ${quote(p.text)}.`,
  "error-uncaught": (p: ErrorCount): string => `${listNodes(p.nodes)} threw ${describeErrors(p)}.`,
  "service-error-logged": ({ nodes, text, count }: Omit<ErrorCount, "frame">): string =>
    `${listNodes(nodes)} logged ${count === 1 ? "an error reply from a service:" : `${count} error replies from services, like`} ${quote(text)}.`,
  "option-warning-logged": (p: { nodes: readonly string[]; text: string }): string =>
    `${listNodes(p.nodes)} logged an invalid option: ${p.text}`,
  "error-not-forwarded": (p: { node: string; type: string; code: number }): string =>
    `${p.node} logged that its ${p.type} handler did not catch error ${p.code} of a call, and replied with error 13. ` +
    "To pass on a definite error, add .catch(forwardError) to the call.",
  "killed-by-signal": (p: { node: string; signal: string }): string =>
    `${p.node} was terminated by ${p.signal}.`,
  "exited-with-message": (p: { node: string; status: number; text: string }): string =>
    `${p.node} exited with ${formatExitStatus(p.status)}: ${p.text}.`,
  /** In this and the following phrases, `type` is "" if the message has no type. */
  "exited-without-handler": ({ node, type }: { node: string; type: string }): string =>
    `${node} exited: it has no handler for ${type === "" ? nameMessage(type) : `"${type}"`}.`,
  "request-open-at-exit": (p: { type: string; sender: string }): string =>
    `It had not replied to ${nameMessage(p.type)} from ${p.sender} yet.`,
  "received-before-exit": (p: { type: string; sender: string }): string =>
    `It had received ${nameMessage(p.type)} from ${p.sender}.`,
  "call-error-uncaught": (p: { type: string; callee: string; source: SourceLocation | null }): string => {
    const sender = p.source === null ? "it" : `${shortenPath(p.source.file)}:${p.source.line}`;
    return `The error comes from ${nameMessage(p.type)} that ${sender} sent to ${p.callee}, and nothing caught it.`;
  },
  "sent-without-type": (p: { node: string }): string => `${p.node} sent it a body without a "type" field.`,
  "reply-has-wrong-type": (p: ReplyParams & { found: BodyValue }): string => {
    if (p.found.json === "null")
      return `${nameReply(p)} is missing the field "type", which must be "${p.type}_ok".`;
    return `${nameReply(p)} has the wrong type: expected "${p.type}_ok", got ${formatBodyValue(p.found)}.`;
  },
  "reply-lacks-field": (p: InvalidField): string => {
    if (p.cause !== undefined) return describeCause(p.type, p.cause);
    return `${nameReply(p)} is missing the field "${p.name}".`;
  },
  "reply-has-extra-field": (p: ReplyParams & { name: string }): string =>
    `${nameReply(p)} has an unexpected field, "${p.name}".`,
  "reply-has-wrong-value": (p: InvalidField & { found: BodyValue }): string => {
    if (p.cause !== undefined) return describeCause(p.type, p.cause);
    return `${nameReply(p)} has ${p.found.json === "null" ? "null" : formatBodyValue(p.found)} in the field "${p.name}".`;
  },
  "reply-has-field-instead": (p: { name: string }): string => `It has "${p.name}" instead.`,
  "reply-also-has-extra-field": (p: { name: string }): string =>
    `It also has an unexpected field, "${p.name}".`,
  "replied-twice": (p: { node: string; type: string; client: string }): string =>
    `${p.node} replied twice to ${withArticle(p.type)} request from ${p.client}.`,
  "succeeded-after-error": (p: { node: string }): string =>
    `${p.node} sent an error first, and then reported success.`,
  "service-type-unknown": (p: { node: string; service: string; type: string }): string =>
    `${p.node} sent ${p.service} a request ${p.type === "" ? "without a type" : `of the unknown type "${p.type}"`}.`,
  "service-request-lacks-field": (p: { node: string; service: string; type: string; name: string }): string =>
    `${p.node}'s ${p.type} request to ${p.service} is missing the field "${p.name}".`,
  "message-storm": (p: { count: number }): string =>
    `Heavy traffic: the nodes sent ${p.count} messages per operation.`,
  "standstill-storm": (p: { count: number }): string =>
    `Message storm: the nodes sent ${p.count} messages without a pause.`,
  "retries-never-answered": (p: { type: string }): string =>
    `No ${p.type} request between nodes ever got a reply.`,
  "still-resending": (p: { from: string; to: string; count: number }): string =>
    `At the end, ${p.from} was still resending ${p.count} of them to ${p.to}.`,
  "sent-repeatedly": (p: { from: string; to: string; count: number; duration: Nanoseconds }): string =>
    `${p.from} sent ${p.to === p.from ? "itself" : p.to} the same message ${p.count} times in ${formatRoughDuration(p.duration)}.`,
  "received-repeatedly": (p: { node: string; count: number }): string =>
    `The message is forwarded in a loop: ${p.count} copies from other nodes reached ${p.node}.`,
  "forwarded-repeatedly": (p: { count: number }): string =>
    `A message is forwarded in a loop: it made at least ${p.count} hops.`,
  "resent-despite-replies": (p: { type: string; count: number }): string =>
    `It kept resending after it had received "${p.type}" for ${p.count} of them.`,
  "resent-without-pause": (p: { count: number }): string =>
    `${p.count} copies were sent before any reply had arrived.`,
  "replies-to-replies": (p: { from: string; to: string; count: number }): string =>
    `${p.from} and ${p.to} reply to each other's replies, ${p.count} times in a row.`,
  "operations-timed-out": (fact: { count: number }): string =>
    `${pluralize(fact.count, "operation")} timed out.`,
  "logged-before-silence": (p: { node: string; text: string }): string =>
    `After its last reply, ${p.node} wrote to stderr: ${quote(p.text)}.`,
  "logged-then": ({ node, text }: { node: string; text: string }): string =>
    `Meanwhile ${node} wrote to stderr: ${quote(text)}.`,
  "last-rejection": (p: { text: string }): string => `The last such error was ${p.text}.`,

  "advice-read-lines": "Two messages arrived together, possibly in one chunk. Read stdin line by line.",
  "advice-guard-map": "Handlers run concurrently: guard the map with a mutex.",
  "advice-json-numbers-are-floats": "In an interface value, every JSON number is a float64.",
  "detail-fatal-message": (p: { id: number; body: string }): string => `message ${p.id}: ${p.body}`,

  "malformed-reply-in-history": ({ node, type, violation }: MalformedInHistory): string =>
    `${node}'s reply to ${withArticle(type)} request ${describeViolation(violation)}.`,
  "advice-reply-has-schema-fields": "A reply must have exactly the fields in its schema.",
  "advice-reply-type": 'The type of a successful reply is the request type followed by "_ok".',
  "advice-field-shape": ({ text }: { text: string }): string =>
    `That field must be ${text === "integer" ? "an integer" : text}.`,
  "advice-integer-too-large":
    "In this workload, an integer must be below 2^53. Send a larger one as a string.",
  "advice-entry-shape": (p: { text: string }): string => `Each entry must be ${p.text}.`,
  "advice-reply-counts-as-none": "The client treats this reply as no reply.",
  "advice-maelstrom-cannot-use-reply": "Maelstrom cannot use this reply.",
  "detail-reply": (p: { number: number; text: string }): string => `reply ${p.number}: ${p.text}`,
  "detail-returned-reply": (p: { text: string }): string => `reply:    ${p.text}`,
  "detail-library-note": (p: { text: string }): string => `note:     ${p.text}`,
  "detail-expected-reply": (p: { text: string }): string => `expected: ${p.text}`,

  "advice-service-types": (p: { service: string; types: readonly string[] }): string =>
    `${p.service} supports only ${joinWithAnd(p.types)}, and does not reply to other requests.`,
  "advice-service-assumes-null": "A service ignores unknown fields, and treats a missing field as null.",
  "advice-service-reference": (p: { service: string }): string =>
    `"glomers workloads ${p.service}" prints its message formats.`,
  "detail-sent-request": (p: { text: string }): string => `sent:     ${p.text}`,

  "step-throws": (p: { node: string }): string => `${p.node} throws an uncaught exception`,
  "step-prints-too-much": (p: { node: string }): string => `${p.node} exceeds the output limit`,
  "step-replies-again": (p: { node: string }): string => `${p.node} replies again`,
  "advice-client-keeps-first-reply": "The client keeps the first reply and drops the second.",
  "advice-second-reply-may-mute":
    "If the second reply arrives after the client has disconnected, Maelstrom ignores the node for the rest of the test.",
  "advice-second-reply-has-muted":
    "The second reply arrived after the client had disconnected, so the node was ignored from then on, as on Maelstrom.",
  "advice-library-answers-init":
    "Maelstrom's libraries already reply to init, so your init handler must not reply too.",

  "advice-do-not-reply-to-replies": "Do not reply to a message that has in_reply_to.",

  "step-gives-up": (p: { client: string }): string => `${p.client} times out waiting for a reply`,
  "step-still-silent": (p: { node: string }): string => `${p.node} still has not replied when the run ends`,
  "label-request": (p: { client: string; at: Nanoseconds }): string =>
    `${p.client}'s request at ${formatTime(p.at)}`,

  "machine-too-busy": ({ lateness }: { readonly lateness: Nanoseconds }): string =>
    `This machine was too busy for the test: the tester's timers fired ${formatTime(lateness)} late.`,
  "late-because-of-machine": (params: { count: number }): string =>
    `That alone can explain why ${params.count} ${params.count === 1 ? "reply" : "replies"} did not reach a client in time.`,
  "advice-close-other-programs": "Close other programs and rerun the test.",
} as const;

function describeErrors({ text, count, frame }: ErrorCount): string {
  const place = frame === null ? "" : `, from ${shortenPath(frame.file)}:${frame.line}`;
  return `${count === 1 ? "" : `${count} errors like `}${quote(text)}${place}`;
}
