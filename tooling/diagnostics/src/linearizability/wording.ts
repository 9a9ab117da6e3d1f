/** The wording of advice, of steps, and of what restates the checker's result. Claims are in claims.ts. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Phrase, Renderer } from "../wording/phrase.ts";
import { formatTime } from "../wording/time.ts";

interface KeyAndHeadline {
  readonly key: string;
  readonly headline: Phrase;
}

export const REGISTER_WORDING = {
  // The rule that was broken
  "no-order-fits-results-and-times": "No order of them fits both their results and their times.",
  "advice-compare-and-set-atomically":
    "A cas must compare with the current value and set the new one in one step.",
  "advice-failure-changes-nothing":
    "An update that fails must change nothing. If its outcome is unknown, it must not be reported as failed.",
  "advice-missing-key-counts-as-zero": "Does a missing key count as 0? Nothing had been written to it yet.",
  "advice-error-22-means-mismatch":
    "No other change overlaps them. Error 22 means that the value differed and nothing was changed.",
  "errors-are-observations":
    "Error 20 and a read of null say that the key is missing, and error 22 that it holds another value.",
  "advice-only-cas-has-precondition": "Only a cas has a precondition; a missing key is error 20.",
  "advice-answer-with-error-20": "Answer a missing key with error 20.",

  // Advice for a cause
  "advice-same-node-or-majority": "Send a key's reads and writes to one node, or a majority.",
  "advice-lagging-node-must-not-answer": "A lagging node must not answer alone, or become leader.",
  "advice-confirm-after-majority": "Confirm a change only once a majority has stored it.",
  "advice-reads-use-same-copy": "Do reads and changes use the same copy?",
  "advice-unknown-outcome-is-error-0": "If the outcome is unknown, answer with error 0, or not at all.",
  "advice-deduplicate-retries":
    "A copy of that request got an error. Execute a repeated request only once, and answer it as before.",

  // The checker's result
  "key-not-linearizable": (p: { key: string }): string => `Key ${p.key} is not linearizable.`,
  "detail-sequentially-consistent": (p: { key: string }): string =>
    `Key ${p.key} is not linearizable, but in this run it is sequentially consistent: one order explains all successful operations if their times are ignored.`,
  "key-undecided": (p: { key: string }): string =>
    `Whether key ${p.key} is linearizable was not decided: too many operations overlap.`,
  "linearizable-until": (p: { at: Nanoseconds }): string => `It is until ${formatTime(p.at)}.`,
  "contradictions-not-ruled-out":
    "Nobody found an unwritten or surely overwritten value, but from then on, replies that contradict each other are not ruled out.",
  "advice-less-concurrency": "Run fewer operations at a time.",
  "reads-and-writes-linearizable": "Reads and writes are linearizable.",
  "no-cas-succeeded": "But no cas ever succeeded, and that alone fails a run.",
  "null-reads-unchecked":
    "Nobody writes null. Maelstrom believes such a read whatever the key holds, so these were not checked.",
  "advice-maelstrom-ignores-failed-reads": "Maelstrom ignores reads that fail.",
  "no-client-noticed": "This time no client noticed.",

  // Steps and labels
  "step-confirms-update": (p: { node: string; client: string }): string =>
    `${p.node} confirms ${p.client}'s change`,
  "label-key-and-headline": (p: KeyAndHeadline, renderer: Renderer): string =>
    `key ${p.key}: ${renderer.phrase(p.headline)}`,
} as const;
