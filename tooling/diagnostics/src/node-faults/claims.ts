/** Claims about a node's violations of the protocol. Each has a proof in test/proofs/node-faults.ts. */

import type { Nanoseconds } from "@gossip-glomers/history";
import { withArticle } from "../wording/english.ts";
import { formatRoughDuration } from "../wording/time.ts";

export const FAULT_CLAIMS = {
  "stdout-has-text": (p: { node: string }): string =>
    `${p.node} printed text to stdout, which is only for messages.`,
  "first-text-line": (p: { node: string; excerpt: string }): string =>
    `The first such line from ${p.node} is ${p.excerpt}.`,
  "stdout-has-empty-line": (p: { node: string }): string => `${p.node} printed an empty line to stdout.`,
  "newlines-interleaved": (p: { node: string }): string =>
    `${p.node} printed two messages on one line, and then an empty line.`,
  "messages-share-line": (p: { node: string }): string =>
    `${p.node} printed more than one message on a line.`,
  "reply-lacks-newline": (p: { node: string; client: string }): string =>
    `${p.node} printed its answer to ${p.client} without a newline, so it was never read.`,
  "message-not-json": (p: { node: string }): string => `${p.node} printed a message that is not JSON.`,
  "envelope-invalid": (p: { node: string }): string => `${p.node} sent a message whose envelope is wrong.`,
  /** `reason` is the parser's error for a line of `node`. */
  "parse-error": (p: { node: string; reason: string }): string => `${p.reason}.`,
  /** `amount` is a phrase such as "more than 50000 lines in a second". */
  "output-limit-exceeded": (p: { node: string; amount: string; stream: string }): string =>
    `${p.node} printed ${p.amount} to ${p.stream}.`,

  "destination-unknown": (p: { node: string; address: string }): string =>
    `${p.node} sent a message to ${p.address}, which does not exist.`,
  "source-unknown": (p: { node: string; address: string }): string =>
    `${p.node} sent a message from ${p.address}, which does not exist.`,

  "reply-late": (p: { node: string; type: string; latency: Nanoseconds }): string =>
    `${p.node} took ${formatRoughDuration(p.latency)} to answer ${withArticle(p.type)}.`,
  "client-timed-out": (p: { client: string; timeout: Nanoseconds }): string =>
    `${p.client} had left after ${formatRoughDuration(p.timeout)}.`,
  "reply-to-closed-client": (p: { node: string; client: string }): string =>
    `${p.node} answered ${p.client} when it had left.`,
  /** `type` is the type of the reply. */
  "reply-unrequested": (p: { node: string; client: string; type: string }): string =>
    `${p.node} sent ${p.client} ${withArticle(p.type)}, but ${p.client} had never asked for that.`,
} as const;
