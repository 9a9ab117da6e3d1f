/** The facts, advice, steps and details for a node's violations of the protocol. */

import type { Nanoseconds } from "@gossip-glomers/trace";
import { withArticle } from "../english.ts";
import { removeColours, truncateLine } from "../excerpts.ts";
import type { NestedPhrase, Renderer } from "../params.ts";
import { formatRoughDuration, formatTime } from "../time.ts";

interface FaultLabel {
  readonly at: Nanoseconds;
  readonly detail: NestedPhrase | null;
}

export const FAULT_WORDING = {
  "invariant-broken": (p: { name: string }): string =>
    `The invariant "${truncateLine(p.name)}" does not hold.`,
  "invariant-reports": (p: { text: string }): string => truncateLine(p.text),
  "stdout-has-text": (p: { node: string }): string =>
    `${p.node} printed text to stdout, which is only for messages.`,
  "first-text-line": (p: { node: string; excerpt: string }): string =>
    `The first such line from ${p.node} is ${p.excerpt}.`,
  "input-printed": (p: { node: string }): string =>
    `${p.node} printed an incoming message to stdout, which is only for outgoing messages.`,
  "stdout-has-empty-line": (p: { node: string }): string => `${p.node} printed an empty line to stdout.`,
  "newlines-interleaved": (p: { node: string }): string =>
    `${p.node} printed two messages on one line, and then an empty line.`,
  "messages-share-line": (p: { node: string }): string =>
    `${p.node} printed more than one message on a line.`,
  "message-not-json": (p: { node: string }): string => `${p.node} printed a message that is not JSON.`,
  "envelope-invalid": (p: { node: string }): string => `${p.node} sent a message with an invalid envelope.`,
  /** `reason` is the error from parsing a line that `node` printed. */
  "parse-error": (p: { node: string; reason: string }): string => `${p.reason}.`,
  "envelope-field-has-wrong-type": (p: { problem: string; excerpt: string }): string =>
    `${p.problem}, but is ${p.excerpt}.`,
  /** `amount` is a phrase such as "more than 50000 lines in a second". */
  "output-limit-exceeded": (p: { node: string; amount: string; stream: string }): string =>
    `${p.node} printed ${p.amount} to ${p.stream}.`,

  "destination-unknown": (p: { node: string; address: string }): string =>
    `${p.node} sent a message to ${p.address}, which does not exist.`,
  "source-unknown": (p: { node: string; address: string }): string =>
    `${p.node} sent a message from ${p.address}, which does not exist.`,

  "reply-late": (p: { node: string; type: string; latency: Nanoseconds; wasQueued?: true }): string =>
    p.wasQueued
      ? `${p.node} replied to ${withArticle(p.type)} request that had arrived while it was down.`
      : `${p.node} took ${formatRoughDuration(p.latency)} to reply to ${withArticle(p.type)} request.`,
  "request-queued": (p: { node: string; transit: Nanoseconds; handling: Nanoseconds }): string =>
    `Maelstrom queued the request for ${formatRoughDuration(p.transit)} and delivered it after the restart. ` +
    `${p.node} replied ${formatRoughDuration(p.handling)} later, and could not know the request's age.`,
  "advice-old-request-mutes-node":
    "Maelstrom still ignores a node after a reply to a client that has closed.",
  "client-timed-out": (p: { client: string; timeout: Nanoseconds }): string =>
    `${p.client} had timed out after ${formatRoughDuration(p.timeout)}.`,
  "request-delayed": (p: { node: string; transit: Nanoseconds; handling: Nanoseconds }): string =>
    `The request waited ${formatRoughDuration(p.transit)} in the network, and ${p.node} replied ` +
    `${formatRoughDuration(p.handling)} after it arrived.`,
  "reply-to-closed-client": (p: { node: string; client: string }): string =>
    `${p.node} replied to ${p.client} after that client had disconnected.`,

  // Any fault
  /** Keeps colour codes in stdout, because they may be the reason that the line is not a valid message. */
  "detail-output": ({ stream, line }: { stream: string; line: string }): string =>
    `${stream}: ${stream === "stderr" ? removeColours(line) : line}`,
  "label-fault": (p: FaultLabel, renderer: Renderer): string => {
    const time = `at ${formatTime(p.at)}`;
    return p.detail === null ? time : `${time}, ${truncateLine(renderer.phrase(p.detail))}`;
  },
  "step-prints": (p: { node: string; excerpt: string }): string => `${p.node} prints ${p.excerpt}`,
  "advice-maelstrom-mutes-node": "After such a line, Maelstrom itself ignores the node's output.",

  // A late or unrequested reply
  "step-answers-client": (p: { node: string; client: string }): string => `${p.node} replies to ${p.client}`,
  "step-answers-departed-client": (p: { node: string; client: string }): string =>
    `${p.node} replies to ${p.client}, which has disconnected`,
  "step-answers-late": (p: { node: string; latency: Nanoseconds }): string =>
    `${p.node} replies ${formatRoughDuration(p.latency)} later`,
  "advice-answer-src-of-each-request":
    "Reply to the src of each request. Maelstrom now ignores this node's output.",
  "advice-answer-in-time":
    "Maelstrom ignores a node after its first late reply, so a late reply is worse than none.",

  // A malformed message or an unknown address
  "advice-envelope-fields": "A message has src, dest and body, and nothing else.",
  "sent-before-init": (p: { node: string }): string => `${p.node} sent it before it had replied to "init".`,
  "advice-own-address": 'Set src to the node_id from the "init" message.',
  "advice-reply-to-src": "Reply to the src of the request.",
  "advice-known-addresses":
    'Nodes have the names in the node_ids of "init". Services are called lin-kv, seq-kv, lww-kv and lin-tso.',
  "advice-name-not-index":
    "Send to a node's ID, such as n0, and not to its index in a list. To loop over IDs in JavaScript, use for...of, not for...in.",
  "advice-known-peers":
    'Take the names of the other nodes from the node_ids in "init". The first node is n0.',

  // A missing or misplaced newline
  "detail-lost-text": (p: { text: string }): string => `lost: ${p.text}`,
  "advice-print-in-one-call": "Print a message and its newline in one call.",
  "advice-end-with-newline":
    "Maelstrom reads the first message and silently drops the rest. End each message with a newline.",
  "advice-terminate-line": "End each message with a newline.",

  // A call that only a real process can make
  /**
   * `action` describes what the node did. It is either a rejected call ("uses fetch at main.js:3"), or
   * behaviour that we allow but throttle ("polls at full speed").
   */
  "call-unsupported": (p: { node: string; action: string }): string =>
    `${p.node} ${p.action}, which virtual time does not support.`,
  "advice-bin-if-call-is-needed": "If the node depends on that, test it with --bin.",

  // Output that is not a message, or too much of it
  "advice-print-only-messages": "Print only messages to stdout.",
  "advice-log-to-stderr": "Print everything else to stderr.",
  "advice-maelstrom-reads-all-output": "Maelstrom would read all of this output, which slows it down.",
} as const;
