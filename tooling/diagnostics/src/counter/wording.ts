/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import { pluralize } from "../wording/english.ts";

interface ReadTotal {
  /** Null in a history without a trace. */
  readonly node: string | null;
  /** In decimal, because it may be too large for a JSON number. */
  readonly total: string;
}

export const COUNTER_WORDING = {
  "advice-every-node-hears-every-add": "Every node must hear of every add.",
  "advice-rows-share-one-object": "Are they all one object in memory? Create a new one for each node.",
  "advice-bytes-decoded-wrongly":
    "Are bytes decoded wrongly, for example as unsigned or in the other byte order?",
  "advice-check-merge-and-read": "Check the merge and the read: is a sum skipped, not stored, or changed?",
  "advice-adds-share-an-id":
    "Do different adds get the same id? An amount, a time or a msg_id is not unique: use the node and a counter.",
  "advice-decrements-merged-by-maximum":
    "Are decrements kept as negative numbers, and then merged by maximum?",
  "advice-pass-on-others-sums": "Do nodes pass on, and count, what they hear about others?",
  "advice-resent-add-gets-new-id": "Does an add get a new id when it is sent again?",
  "advice-tell-all-of-each-add":
    "Does it tell all nodes of each add, even the last, and again if a message is lost?",
  "advice-persist-sums": "Does it store its sums elsewhere, too, and read them at the start?",
  "last-reads-undecided": "The last reads could not be judged.",
  "advice-why-last-reads-failed": "Find out why the last reads failed.",
  "history-has-no-read": "The history has no read.",
  "no-final-read": "No last read succeeded, so nothing was checked.",
  "maelstrom-calls-valid": "Maelstrom calls that valid.",
  "maelstrom-accepts-both-totals":
    "Maelstrom accepts both, since some adds got no answer and may count or not.",
  "advice-maelstrom-judges-last-reads": "Maelstrom judges only the last reads.",
  "too-many-indeterminate-adds": (p: { count: number }): string =>
    `${pluralize(p.count, "add")} got no answer, and may count or not: too many sums are right.`,
  "label-total": ({
    nodes,
    reads,
    total,
  }: {
    nodes: readonly string[];
    total: string;
    reads: number;
  }): string => `${nodes.length === 0 ? pluralize(reads, "last read") : nodes.join(", ")} answered ${total}`,
  "detail-acknowledged-adds": ({
    sums,
  }: {
    readonly sums: readonly { node: string; count: number; sum: number }[];
  }): string =>
    `acknowledged: ${sums.map((own) => `${pluralize(own.count, "add")} by ${own.node}, ${own.sum} in total`).join("; ")}`,
  "totals-differ": ({ answers }: { readonly answers: readonly ReadTotal[] }): string =>
    `The nodes do not agree in the end: ${answers.map(({ node, total }) => `${node ?? "one"} answered ${total}`).join(", ")}.`,
  "impossible-total": (p: ReadTotal & { readonly lowest: number; readonly highest: number }): string => {
    const bound = Number(p.total) > p.highest ? `at most ${p.highest}` : `at least ${p.lowest}`;
    return `${p.node ?? "A read"} answered ${p.total} when the adds could sum to ${bound}.`;
  },
  "advice-keep-sums-per-node":
    "That drops the adds that the sender did not know of. Keep them apart, for example per node.",
  "advice-skip-counted-adds": "Skip an add that was already counted.",
  "advice-remember-every-number":
    "Messages may overtake each other: remember every number, not only the greatest.",
  "advice-add-id-needs-names":
    "Clients and nodes may use the same numbers, so the id of an add must include their names.",
  "advice-adds-counted-sums-again": "Does it add what it has counted already?",
  "advice-deduplicate-adds":
    "An add can arrive again when it is resent: give each an id that a retry keeps, and count it once.",
  "advice-resend-and-count-once": "Resend until it is acknowledged, and count it only once.",
  "advice-retry-after-refusal": "After a refusal, read again and retry.",
  "advice-recompute-after-refusal": "After a refusal, work out the new value again.",
  "advice-stores-add-twice": "Does it store an add again before it knows what became of the first try?",
  "advice-subtract-confirmed-change":
    "When the service confirms, subtract what that change added instead of setting 0.",
  "advice-raise-version": "Each change needs a higher version.",
  "advice-version-can-fall": "Can the version fall, for example after a restart?",
  "advice-keeps-first-entry": "Does it keep the first entry, or the greatest?",
  "advice-keep-newer-sum": "Messages can overtake each other: keep the newer sum.",
  "advice-numbers-compared-as-strings": "Are numbers compared as strings, or not at all?",
  "advice-sum-can-fall":
    "Does it keep the maximum? If a sum can fall, count increments and decrements separately.",
  "advice-merge-entry-by-entry":
    "Does an older entry replace a newer one? Merge entry by entry, and compare them as numbers.",
  "advice-concurrent-adds": "Can two adds at once read the same sum? Then one of them is lost.",
} as const;
