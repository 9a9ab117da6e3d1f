/** The advice and steps about failed operations and unusable replies. */

import type { ErrorReply } from "../exceptions/client-failure.ts";
import { firstWords, quoteExcerpt } from "../wording/excerpts.ts";
import type { BodyValue, Operand, Renderer } from "../wording/phrase.ts";
import { formatOperand, MAX_STEP_VALUE_CHARS } from "../wording/values.ts";

export const REPLY_WORDING = {
  // Replies that a client cannot use
  "advice-client-drops-reply": "The client drops such an answer and keeps waiting.",
  "advice-name-is-node-id":
    "A node's name is the node_id of init. Replies to its messages will go to the wrong node.",
  "advice-swap-src-and-dest": "The src of an answer is the dest of its request, and the other way round.",
  "detail-message": (p: { messageId: number; json: string }): string => `message ${p.messageId}: ${p.json}`,
  /** `to` is null if the reply went to the client that had asked. */
  "step-unmatched-reply": (p: { node: string; to: string | null; inReplyTo: BodyValue | null }): string => {
    const reference = p.inReplyTo === null ? "without in_reply_to" : `in_reply_to ${p.inReplyTo.json}`;
    return `${p.node} answers${p.to === null ? "" : ` ${p.to}`}, ${reference}`;
  },
  "advice-use-known-error-code":
    "Maelstrom must assume that the operation may have happened, which makes the check weaker. If nothing was done, answer with a code that says so, such as 11.",

  // How an operation failed, as verb phrases
  "outcome-malformed-reply": "gave a malformed answer",
  "outcome-unusable-reply": "gave no answer that the client could use",
  "outcome-error-reply": (reply: ErrorReply, renderer: Renderer): string =>
    `answered with ${renderer.phrase({ id: "error-reply", params: reply })}`,
  "outcome-error-text": (p: { text: string }): string => `answered ${quoteExcerpt(p.text, 8)}`,
  "outcome-error-name": (p: { error: Operand }, renderer: Renderer): string =>
    `answered with the error ${firstWords(formatOperand(p.error, renderer, MAX_STEP_VALUE_CHARS), 1)}`,
} as const;
