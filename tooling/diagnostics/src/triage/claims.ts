/** The statements with which the first questions are answered. Each has a proof in test/proofs/triage.ts. */

import type { Nanoseconds } from "@gossip-glomers/history";
import { pluralize, withArticle } from "../wording/english.ts";
import type { BodyValue } from "../wording/phrase.ts";
import { formatRoughDuration } from "../wording/time.ts";
import { formatBodyValue } from "../wording/values.ts";

interface WrongValue {
  readonly node: string;
  readonly type: string;
  readonly found: BodyValue;
}

/** Puts a node's text in quotation marks, unless it has some itself. */
function quote(text: string): string {
  return text.includes('"') ? text : `"${text}"`;
}

export const TRIAGE_CLAIMS = {
  crashed: ({ node, text }: { node: string; text: string }): string => `${node} crashed: ${quote(text)}.`,
  /** `name` is a file, and `number` a line in it. */
  "raised-at": ({ name, number }: { node: string; name: string; number: number }): string =>
    `The innermost frame in its own code is ${name}:${number}.`,

  "reply-has-wrong-type": ({ node, type, found }: WrongValue): string =>
    `${node}'s answer to ${withArticle(type)} has the type ${formatBodyValue(found)}, not "${type}_ok".`,
  "reply-lacks-field": (p: { node: string; type: string; name: string }): string =>
    `${p.node}'s answer to ${withArticle(p.type)} lacks the field "${p.name}".`,
  "reply-has-extra-field": (p: { node: string; type: string; name: string }): string =>
    `${p.node}'s answer to ${withArticle(p.type)} has a field that does not belong there, "${p.name}".`,
  "reply-has-wrong-value": ({ node, type, name, found }: WrongValue & { name: string }): string =>
    `${node} answered ${withArticle(type)} with ${found.json === "null" ? "null" : formatBodyValue(found)} in "${name}".`,
  "replied-twice": (p: { node: string; type: string; client: string }): string =>
    `${p.node} answered ${withArticle(p.type)} by ${p.client} twice.`,
  "succeeded-after-error": (p: { node: string }): string =>
    `${p.node} sent an error first, and then reported success.`,
  "open-request-unanswered": (p: { name: string; client: string }): string =>
    `The ${p.name} by ${p.client} that was open then got no answer.`,

  "message-storm": (p: { count: number }): string =>
    `Message storm: the nodes sent ${p.count} messages per operation.`,
  "sent-repeatedly": (claim: { from: string; to: string; count: number; time: Nanoseconds }): string =>
    `${claim.from} sent ${claim.to} the same message ${claim.count} times in ${formatRoughDuration(claim.time)}.`,
  "received-repeatedly": (p: { count: number }): string =>
    `It goes round: other nodes sent it back ${p.count} times.`,
  "operations-timed-out": (claim: { count: number }): string =>
    `${pluralize(claim.count, "operation")} timed out.`,

  "type-never-answered": (p: { request: string; answered: string }): string =>
    `No ${p.request} was ever answered, though every ${p.answered} was.`,
  "logged-then": ({ node, text }: { node: string; text: string }): string =>
    `Just then ${node} wrote to stderr: ${quote(text)}.`,
  "still-logged": (_: { node: string }): string => "It still wrote to stderr.",
  "silent-since-duplicate": (p: { node: string }): string =>
    `${p.node} answered before and still writes to stderr, but fell silent right after it received a value for the second time.`,
} as const;
