/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */
import type { Operand, Phrase, Renderer } from "../wording/phrase.ts";
import { printEcho } from "./claims.ts";

interface Refused {
  /** Null if the node gave no answer. */
  readonly refusal: Phrase | null;
}

export const ECHO_WORDING = {
  "error-is-no-echo": (p: Refused, renderer: Renderer): string =>
    `It ${p.refusal === null ? "gave no answer" : renderer.phrase(p.refusal)}. An error is no echo.`,
  "step-echoes": (p: { readonly node: string | null; readonly echo: Operand }, renderer: Renderer): string =>
    `${p.node ?? "the node"} echoes ${printEcho(p.echo, renderer)}`,
  "advice-identify-request-by-src":
    "Each client numbers its own requests, so identify a request by both src and msg_id.",
  "advice-shared-variable": "Do both share one variable?",
  "advice-state-between-requests": "What does a node keep from one request to the next?",
  "advice-reused-buffer": "Does it reuse a buffer without clearing it?",
} as const;
