/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import type { Operand, Phrase, Renderer } from "../wording/phrase.ts";
import { formatOperand } from "../wording/values.ts";

interface StepAnswersPollParams {
  readonly client: string;
  readonly reply: Phrase;
  readonly node: string | null;
  readonly offset: number | null;
}

export const KAFKA_WORDING = {
  "advice-hold-back-later-messages":
    "A client that has moved on misses it: hold back later messages until the earlier ones are stored.",
  "advice-offsets-sorted-as-strings": "Are offsets sorted as strings?",
  "advice-poll-includes-offset": "A poll must include the requested offset.",
  "advice-poll-skips-gap": "Does it return only the newest, or skip a gap?",
  "advice-store-before-answering": "Store the message first, and answer with the offset that it got.",
  "advice-each-node-numbers": "Does each node number the messages itself?",
  "advice-one-source-of-offsets":
    "Let one node assign all offsets of a key, or take them from lin-kv with a cas.",
  "advice-offset-and-store-atomically":
    "Take the offset and store the message in one step, without waiting in between.",
  "advice-same-owner-everywhere": "All must find the same owner; a hash may differ from process to process.",
  "advice-offset-from-successful-cas":
    "Does it still use that offset? Take the offset only from a cas that succeeded.",
  "label-offset": (p: { offset: number; key: string }): string => `offset ${p.offset} of key ${p.key}`,
  "label-message-at-offset": (
    p: { datum: Operand; key: string; offset: number },
    renderer: Renderer,
  ): string => `value ${formatOperand(p.datum, renderer)} of key ${p.key} at offset ${p.offset}`,
  "label-message": (p: { datum: Operand; key: string }, renderer: Renderer): string =>
    `value ${formatOperand(p.datum, renderer)} of key ${p.key}`,
  "advice-resent-and-appended-again": "Was it resent, and appended again? A repeat must have no effect.",
  "advice-show-own-offset": "Show each message with its own offset.",
  "advice-store-at-returned-offset": (p: { node: string }): string =>
    `Does ${p.node} store each message at the offset that it returns, and look it up there?`,
  "advice-store-copies-at-own-offset": (p: { node: string }): string =>
    `Does ${p.node} append copies as they arrive? Store each at its own offset.`,
  "advice-sort-offsets-as-numbers": "Sort offsets as numbers.",
  "advice-show-in-offset-order":
    "Show messages in the order of their offsets. Are segments sorted as strings, or copies kept as they arrive?",
  "advice-count-from-zero": "Count from 0.",
  "advice-omit-empty-keys": "Leave a key without messages out of the answer.",
  "advice-maelstrom-analysis-fails": "Maelstrom's analysis fails on that and says unknown.",
  "advice-refusal-has-no-effect": "A refused request must have no effect.",
  "advice-operations-form-cycle":
    "Each of these operations should have come before the next, and the last before the first.",
  "advice-maelstrom-calls-invalid": "Maelstrom calls that invalid.",
  "advice-avoid-huge-offsets":
    "Maelstrom's analysis makes a list from offset 0 to the highest one, and never ends with offsets beyond a million. Count from 0.",
  "label-key": (p: { key: string }): string => `key ${p.key}`,
  "step-answers-poll": (p: StepAnswersPollParams, renderer: Renderer): string => {
    const poll = p.offset === null ? p.client : `${p.client}'s poll from offset ${p.offset}`;
    return `${p.node ?? "the node"} answers ${poll} with ${renderer.phrase(p.reply)}`;
  },
  "polled-message": (
    p: { readonly value: Operand; readonly offsets: readonly number[] },
    renderer: Renderer,
  ): string => `${formatOperand(p.value, renderer, 20)} at offset ${p.offsets.join(" and ")}`,
  "polled-out-of-order": ({ offsets }: { readonly offsets: readonly number[] }): string =>
    `offset ${offsets.join(" before ")}`,
  "polled-nothing": (p: { key: string }): string => `nothing of key ${p.key}`,
  "polled-ranges": (p: { count: number; ranges: readonly (readonly [number, number])[] }): string => {
    const ranges = p.ranges.map(([first, last]) => (first === last ? `${first}` : `${first} to ${last}`));
    return `offset${p.count === 1 ? "" : "s"} ${ranges.join(" and ")}`;
  },
  "polled-many": (p: { count: number; lacking: number | null }): string =>
    `${p.count} offsets${p.lacking === null ? "" : `, but not ${p.lacking}`}`,
  "advice-tell-all-or-ask": "Tell all nodes, or ask the one that has it.",
} as const;
