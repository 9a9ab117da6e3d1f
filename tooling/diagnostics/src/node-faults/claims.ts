/** What is claimed of lines that nodes print, and of how they end, and the words for it. See ../causes/claims.ts. */

import type { Nanoseconds } from "@gossip-glomers/history";
import { withArticle } from "../wording/english.ts";
import { formatRoughDuration } from "../wording/time.ts";

export const FAULT_CLAIMS = {
  "printed-text": (p: { node: string }): string =>
    `${p.node} printed text to stdout, which is only for messages.`,
  "first-such-line": (p: { node: string; text: string }): string =>
    `The first such line from ${p.node} is ${p.text}.`,
  "printed-an-empty-line": (p: { node: string }): string => `${p.node} printed an empty line to stdout.`,
  "printed-two-and-a-gap": (p: { node: string }): string =>
    `${p.node} printed two messages on one line, and then an empty line.`,
  "printed-two-mixed": (p: { node: string }): string => `${p.node} printed two messages mixed into one line.`,
  "printed-no-json": (p: { node: string }): string => `${p.node} printed a message that is not JSON.`,
  "printed-two": (p: { node: string }): string => `${p.node} printed more than one message on a line.`,
  "printed-too-much": (p: { node: string; text: string; name: string }): string =>
    `${p.node} printed ${p.text} to ${p.name}.`,
  "has-a-wrong-envelope": (p: { node: string }): string =>
    `${p.node} sent a message whose envelope is wrong.`,
  "is-broken": ({ text }: { readonly node: string; readonly text: string }): string => `${text}.`,
  "sent-to-nobody": (p: { node: string; text: string }): string =>
    `${p.node} sent a message to ${p.text}, which does not exist.`,
  "sent-as-nobody": (p: { node: string; text: string }): string =>
    `${p.node} sent a message from ${p.text}, which does not exist.`,
  "took-too-long": (p: { node: string; time: Nanoseconds; type: string }): string =>
    `${p.node} took ${formatRoughDuration(p.time)} to answer ${withArticle(p.type)}.`,
  "came-when-it-had-left": (p: { node: string; client: string }): string =>
    `${p.node} answered ${p.client} when it had left.`,
  "never-asked": (p: { node: string; client: string; type: string }): string =>
    `${p.node} sent ${p.client} ${withArticle(p.type)}, but ${p.client} had never asked for that.`,
  "left-after": (p: { client: string; time: Nanoseconds }): string =>
    `${p.client} had left after ${formatRoughDuration(p.time)}.`,
  "was-ended": (p: { node: string; name: string }): string => `${p.node} was ended by ${p.name}.`,
  "ended-by-itself": (p: { node: string; number: number; text: string }): string =>
    `${p.node} exited with status ${p.number}: ${p.text}.`,
  "ended-without-a-word": (p: { node: string; number: number }): string =>
    `${p.node} exited with status ${p.number}, and logged nothing.`,
  "left-open": (p: { type: string; client: string }): string =>
    `It had not answered ${withArticle(p.type)} by ${p.client} yet.`,
  "got-last": (p: { type: string; other: string }): string =>
    `Before that it had got ${withArticle(p.type)} from ${p.other}.`,
  "got-nothing": (p: { node: string }): string => `${p.node} had not got any message yet.`,
} as const;
