/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import type { BodyValue } from "../wording/phrase.ts";

export const ANSWER_WORDING = {
  "advice-consumer-rereads": "A consumer that starts there reads messages again.",
  "advice-later-commit-replaces": "Does a later commit replace an earlier one?",
  "advice-share-commits": "Do nodes share their commits?",
  "advice-client-drops-reply": "The client drops such an answer and keeps waiting.",
  "advice-name-is-node-id":
    "A node's name is the node_id of init. Replies to its messages will go to the wrong node.",
  "advice-swap-src-and-dest": "The src of an answer is the dest of its request, and the other way round.",
  "advice-msg-id-overwritten": "Does it set msg_id before it copies the request's msg_id to in_reply_to?",
  "detail-message": (p: { number: number; text: string }): string => `message ${p.number}: ${p.text}`,
  /** `to` is null if the answer went to the client that had asked. */
  "step-unheard-answer": (p: { node: string; to: string | null; inReplyTo: BodyValue | null }): string => {
    const number = p.inReplyTo === null ? "without in_reply_to" : `in_reply_to ${p.inReplyTo.json}`;
    return `${p.node} answers${p.to === null ? "" : ` ${p.to}`}, ${number}`;
  },
  "advice-use-known-error-code":
    "Maelstrom must assume that the operation may have happened, which makes the check weaker. If nothing was done, answer with a code that says so, such as 11.",
} as const;
