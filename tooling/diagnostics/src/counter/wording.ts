/** Advice, warnings and labels about counters. They need no proof. */
import { pluralize } from "../wording/english.ts";

interface ReadTotal {
  /** Null in a history without a trace. */
  readonly node: string | null;
  /** In decimal, because it may be too large for a JSON number. */
  readonly total: string;
}

export const COUNTER_WORDING = {
  "label-total": (p: { nodes: readonly string[]; total: string; readCount: number }): string =>
    `${p.nodes.length === 0 ? pluralize(p.readCount, "last read") : p.nodes.join(", ")} answered ${p.total}`,
  "detail-acknowledged-adds": (p: {
    sums: readonly { node: string; count: number; sum: number }[];
  }): string => {
    const parts = p.sums.map(
      ({ node, count, sum }) => `${pluralize(count, "add")} by ${node}, ${sum} in total`,
    );
    return `acknowledged: ${parts.join("; ")}`;
  },

  // Missing adds
  "advice-negative-deltas": "What becomes of a negative delta?",
  "advice-persist-sums": "Does it store its sums elsewhere, too, and read them at the start?",
  "advice-concurrent-adds": "Can two concurrent adds read the same sum? Then one of them is lost.",

  // Replication between nodes
  "advice-every-node-needs-every-add": "Every node must hear of every add.",
  "advice-send-every-add-to-all": (p: { wasMessageLost: boolean }): string =>
    `Does it tell all nodes of each add, even the last${p.wasMessageLost ? ", and again if a message is lost" : ""}?`,
  "advice-resend-and-count-once": "Resend until acknowledged, and count each once.",

  // Merging what peers send

  // Key-value services
  "advice-keep-delta-until-stored": "Does it keep a delta until the cas that stores it has succeeded?",

  // Warnings
  "last-reads-undecided": "The last reads could not be judged.",
  "too-many-indeterminate-adds": (p: { count: number }): string =>
    `${pluralize(p.count, "add")} got no answer, and may count or not: too many sums are right.`,
  "no-final-read": "No last read succeeded, so nothing was checked.",
  "advice-why-last-reads-failed": "Find out why the last reads failed.",
  "totals-differ": (p: { reads: readonly ReadTotal[] }): string =>
    `The nodes do not agree in the end: ${p.reads.map(({ node, total }) => `${node ?? "one"} answered ${total}`).join(", ")}.`,
  "both-totals-are-allowed": "Both are allowed, since some adds got no answer and may count or not.",
  "advice-never-go-back": "That is allowed before the end. But does old state overwrite new state?",
  "advice-mark-final-reads":
    "Without final reads, no read may lag, as in Jepsen. If this counter may, mark the reads after it has settled with :final? true.",
} as const;
