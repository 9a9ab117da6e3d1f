/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import type { Nanoseconds } from "@gossip-glomers/history";
import { type BodyExcerpt, formatBodyExcerpt } from "../wording/body-excerpt.ts";
import { listNodes } from "../wording/english.ts";
import type { BodyValue } from "../wording/phrase.ts";
import { formatRoughDuration } from "../wording/time.ts";
import { formatBodyValue } from "../wording/values.ts";
import { formatOverwrite, type Overwrite } from "./service-claims.ts";

export const CAUSE_WORDING = {
  "advice-service-may-be-stale": (p: { service: string }): string => `${p.service} may return old values.`,
  "advice-refresh-seq-kv": "Write to it before reading, or use lin-kv.",
  "advice-ask-service-again": "Ask again, or use lin-kv.",
  "advice-wait-before-storing-again": "Wait for the answer before you store again.",
  "advice-finish-one-change-first": "Finish one change before the next begins.",
  "advice-store-zero-only-if-missing": "Store 0 only if nothing is there.",
  "advice-read-first-and-cas": "Read first, and use a cas.",
  "advice-adds-to-last-read": "Does it add to what it read last?",
  "advice-cas-would-notice": "A cas would have noticed.",
  "advice-retry-cas-before-confirming": "Read again and retry until the cas succeeds, and only then confirm.",
  "advice-confirm-after-cas": "Confirm only after the cas has succeeded, and start over if it fails.",
  "advice-cached-reply": "Does it answer from a cache, or reuse an earlier reply?",
  "advice-load-before-writing": "Does it load all that it had stored before it writes again?",
  "step-carries-number": (p: { from: string; to: string; number: number }): string =>
    `${p.from} tells ${p.to} of ${p.number}`,
  "step-overwrites": (p: Overwrite): string => `${p.node} writes ${formatOverwrite(p)}`,
  "step-carries-value": (p: { from: string; to: string }): string => `${p.from} tells ${p.to}`,
  "step-carries-value-in-body": (p: { from: string; to: string; body: BodyExcerpt }): string =>
    `${p.from} tells ${p.to} in ${formatBodyExcerpt(p.body)}`,
  /** `part` is the piece of the message that contains the value, unless that is the whole message. */
  "step-may-carry-value": (p: {
    from: string;
    to: string;
    value: number;
    isString: boolean;
    part: BodyValue | null;
  }): string =>
    `${p.from} sends ${p.to} a message with ${p.isString ? `"${p.value}"` : p.value} in it${p.part === null ? "" : `: ${formatBodyValue(p.part)}`}`,
  "step-sends-only-to": ({ from, nodes }: { from: string; nodes: readonly string[] }): string =>
    `${from} tells ${nodes.length === 0 ? "no other node" : `only ${listNodes(nodes)}`}`,
  "advice-resend": ({ hasSync }: { readonly hasSync: boolean }): string =>
    `Send it again until it is acknowledged${hasSync ? ", or make sure that a later sync notices the gap" : ""}.`,
  "step-read-without": (p: { node: string; value: number }): string =>
    `${p.node} answers a read without ${p.value}`,
  "step-sends-without": (p: { from: string; to: string; type: string; value: number }): string =>
    `${p.from} sends ${p.to} "${p.type}" without ${p.value}`,
  "step-receives-other-values": (p: { to: string; value: number }): string =>
    `${p.to} hears from peers again, but not of ${p.value}`,
  "advice-send-set-as-list": "An empty object is what some sets and maps become in JSON: send a list.",
  "advice-drops-out-of-order": "Does it drop what arrives out of order?",
  "advice-range-end-included": (p: { text: string }): string =>
    `If ${p.text} is a range, does the receiver include its last value?`,
  "advice-sign-bit": "Is bit 31 of a word lost? In a signed integer it is the sign.",
  "advice-keeps-received-values": "Does it keep what other nodes send it?",
  "advice-size-limit": "Is there a limit, a bit mask, a wrapping sequence number, or an early loop exit?",
  "advice-index-wraps": "Does an index or a bit position wrap around?",
  "advice-retry-for-each-node": "Retry until each node has acknowledged it.",
  "advice-peer-considered-down": (p: { to: string }): string =>
    `Is ${p.to} considered down for good, or does a call hang?`,
  "advice-gives-up-retrying": (p: { count: number }): string =>
    `Does it give up after ${p.count} tries? Retry until it is acknowledged.`,
  "advice-cursor-skips-value": (p: { from: string; to: string }): string =>
    `Did ${p.from} move a cursor past it? Or does ${p.to} skip or reorder values, or wrongly conclude that ${p.from} has it?`,
  "advice-merge-lists": "Does that list replace its own? Merge the two instead.",
  "advice-zero-is-falsy": "Does a check mistake 0 for no value?",
  "advice-ignores-values-from-peers":
    "Does it ignore values from other nodes, or assume that every neighbour has them already?",
  "advice-always-merge": "Sets of the same size can differ: always merge.",
  "advice-values-above-mark": "Does it tell only values above some mark? A smaller one may come later.",
  "advice-restart-empties-memory":
    "A process that starts again has an empty memory. Ask the others, or keep values at a service.",
  "advice-remove-only-acknowledged": "Remove only what was acknowledged, not what was queued since.",
  "advice-tell-others": "A node that gets a value must tell the others.",
  "advice-init-names-nodes": '"init" names them: this workload sends no "topology".',
  "advice-error-stops-sending": "Does that stop it from sending?",
  "advice-acknowledgement-clears-queue": (p: { to: string }): string =>
    `Does an acknowledgement from ${p.to} clear values that were queued after the message it answers?`,
  "advice-drops-while-unreachable": (p: { to: string }): string =>
    `Does it drop values while it cannot reach ${p.to}, for example when a queue is full?`,
  "step-idle": (p: { node: string; time: Nanoseconds }): string =>
    `${p.node} receives nothing and sends nothing for ${formatRoughDuration(p.time)}`,
  "advice-use-real-timer": "Does it check the clock only then? Use a real timer.",
  "advice-no-op-cas-proves-nothing":
    "A cas that changes nothing can succeed against an old state: write first.",
  "advice-timer-fires-once":
    "Does a timer fire only once, does a loop end, or is an iterator over the peers used up?",
  "advice-send-to-all-neighbours": "Does each send to all its neighbours?",
} as const;
