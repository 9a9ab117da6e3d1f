/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import type { Nanoseconds } from "@gossip-glomers/history";
import { capitalize, pluralize } from "../wording/english.ts";
import type { Phrase, Renderer } from "../wording/phrase.ts";
import { formatTime, formatTimeBefore } from "../wording/time.ts";

interface LabelKeyAndHeadlineParams {
  readonly key: string;
  readonly headline: Phrase;
}

interface ReplyFitsNoOrderParams {
  readonly node: string;
  readonly wish: Phrase;
}

interface ConflictsWithReplyParams {
  readonly node: string;
  readonly wish: Phrase;
}

export const REGISTER_WORDING = {
  "advice-cas-of-missing-key-fails": "Does it pass create_if_not_exists? A cas of a missing key must fail.",
  "advice-ask-service-for-cas": (p: { service: string }): string =>
    `Ask ${p.service} for a cas, which does both in one step.`,
  "advice-answer-from-own-change": "Does it take its answer from that read, instead of from its own change?",
  "advice-answer-with-error-22": "If the value is not what the client expects, answer with error 22.",
  "advice-retry-before-confirming": "Retry until it succeeds, and only then confirm.",
  "advice-forward-every-change": (p: { node: string }): string =>
    `Pass every change on to ${p.node}, and confirm it only after ${p.node} has.`,
  "advice-one-node-per-key": "Does every request for a key go to the same node?",
  "advice-confirm-only-with-majority":
    "Confirm a change only when it is done, and never serve requests while cut off from a majority.",
  "advice-same-node-or-majority": "Send writes and reads of a key to the same node, or to a majority.",
  "advice-same-owner-computed":
    "Do all compute the same owner, from the same list of nodes and with a stable hash?",
  "key-not-linearizable": (p: { key: string }): string => `Key ${p.key} is not linearizable.`,
  "advice-zero-treated-as-missing": "Does a check mistake the value 0 for a missing key?",
  "advice-cas-to-same-value": "Is a cas checked if its from equals its to?",
  "advice-cas-never-compares": "Does it compare at all?",
  "advice-compare-and-set-atomically": "Did it compare with an old value? Compare and set in one step.",
  "advice-refused-cas-changes-key": "Does a refused cas change the key?",
  "advice-reads-use-same-copy": "Do reads and changes use the same copy?",
  "linearizable-until": (p: { at: Nanoseconds }): string => `All before ${formatTime(p.at)} is.`,
  "advice-less-concurrency": "Run fewer operations at a time.",
  "reads-of-null": (p: { count: number; node: string; of: number }): string =>
    `${p.count === p.of ? "Every successful read" : `${pluralize(p.count, "read")} of ${p.of}`} got null, the first from ${p.node}.`,
  "null-reads-unchecked":
    "Nobody writes null. Maelstrom believes such a read whatever the key holds, so these were not checked.",
  "advice-answer-with-error-20": "Answer a missing key with error 20.",
  "written-key-not-found": (p: { node: string; key: string }): string =>
    `${p.node} did not find key ${p.key}, which had been written.`,
  "change-confirmed-before-read": ({ time, content }: { time: Nanoseconds; content: string }): string =>
    `${capitalize(formatTimeBefore(time))} the read began, a change to ${content} had been confirmed to a client.`,
  "read-got-error-22": (p: { node: string; key: string }): string =>
    `${p.node} answered a read of key ${p.key} with error 22.`,
  "advice-only-cas-has-precondition":
    "Only a cas has a precondition; a missing key is error 20. Is this the answer to another request?",
  "label-key-and-headline": (p: LabelKeyAndHeadlineParams, renderer: Renderer): string =>
    `key ${p.key}: ${renderer.phrase(p.headline)}`,
  "detail-sequentially-consistent": (p: { key: string }): string =>
    `Key ${p.key} is not linearizable, but in this run it is sequentially consistent: one order explains all successful operations if their times are ignored.`,
  "key-undecided": (p: { key: string }): string =>
    `Whether key ${p.key} is linearizable was not decided: too many operations overlap.`,
  "advice-maelstrom-ignores-failed-reads": "Maelstrom ignores reads that fail.",
  "advice-no-client-noticed": "This time no client noticed.",
  "no-cas-succeeded": "But no cas ever succeeded, and that alone fails a run.",
  "reads-and-writes-linearizable": "Reads and writes are linearizable.",
  "advice-do-not-repeat-write": "Do not repeat a write: others may have written since.",
  "advice-apply-change-once": "Carry out a change only once, however often it comes.",
  "advice-apply-repeated-request-once": "Carry out a repeated request only once, and answer it as before.",
  "advice-unknown-outcome-is-error-0": "If the outcome is unknown, answer with error 0, or not at all.",
  "step-confirms-change": (p: { node: string; client: string }): string =>
    `${p.node} confirms ${p.client}'s change`,
  "stale-reads-not-ruled-out":
    "Nobody found an unwritten or surely overwritten value, but from then on, replies that contradict each other are not ruled out.",
  "written-key-reported-missing": (p: { node: string; key: string; content: string }): string =>
    `${p.node} said that key ${p.key} does not exist, although it had held ${p.content}.`,
  "null-read-of-written-key": (p: { node: string; key: string; content: string }): string =>
    `${p.node} read null from key ${p.key}, although it had held ${p.content}.`,
  "value-known-before-request": (p: { time: Nanoseconds; content: string; isRead: boolean }): string =>
    `${capitalize(formatTimeBefore(p.time))} the request began, ${p.isRead ? `a client had read ${p.content}` : `a change to ${p.content} had been confirmed`}.`,
  "killed-in-between": (p: { node: string }): string => `${p.node} was killed in between.`,
  "advice-survive-crash": "Confirm a change only once it is stored where it survives a crash.",
  "matching-cas-rejected": (p: { node: string; key: string; content: string }): string =>
    `${p.node} rejected a cas of key ${p.key} from ${p.content}, although the key held ${p.content}.`,
  "no-change-in-between": "No other change overlaps them.",
  "advice-error-22-means-mismatch": "Error 22 means that the value differed and nothing was changed.",
  "reply-fits-no-order": (p: ReplyFitsNoOrderParams, renderer: Renderer): string =>
    `No order of operations explains ${p.node}'s reply when asked to ${renderer.phrase(p.wish)}.`,
  "conflicts-with-reply": (p: ConflictsWithReplyParams, renderer: Renderer): string =>
    `It conflicts with ${p.node}'s reply when asked to ${renderer.phrase(p.wish)}.`,
  "errors-are-observations":
    "Error 20 and a read of null say that the key is missing, and error 22 that it holds another value.",
} as const;
