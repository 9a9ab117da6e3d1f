/** What is claimed of echoes, and the words for it. See ../causes/claims.ts. */

import { firstWords } from "../wording/excerpts.ts";
import type { Operand, Renderer } from "../wording/phrase.ts";

export const ECHO_CLAIMS = {
  "echoed-wrongly": (c: { node: string; text: string; echo: Operand }, renderer: Renderer): string =>
    `${c.node} echoed ${c.text} as ${printEcho(c.echo, renderer)}.`,
  "refused-to-echo": (p: { node: string; text: string }): string => `${p.node} refused to echo ${p.text}.`,
  "has-the-same-number": (p: { client: string; node: string; number: number }): string =>
    `That is the answer to ${p.client}, whose request to ${p.node} also had msg_id ${p.number}.`,
  "was-there-at-once": (p: { client: string; node: string }): string =>
    `That is what ${p.client} had sent. ${p.node} was handling both requests at once.`,
  "ends-like-the-last": (p: { text: string; node: string }): string =>
    `The rest is the end of ${p.text}, which ${p.node} had been sent before.`,
  "was-sent-before": (p: { client: string; other: string }): string =>
    `That is what ${p.client} had sent to ${p.other}.`,
} as const;

/** A string is the beginning of the JSON that the node wrote. Without a trace, there is only the history's value. */
export function printEcho(echo: Operand, renderer: Renderer): string {
  return typeof echo === "string" ? echo : firstWords(renderer.value(echo), 4);
}
