/** The wording of findings about counters. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { listNodes, pluralize } from "../english.ts";
import { formatTime } from "../time.ts";

interface ReadTotal {
  /** Null in a history without a trace. */
  readonly node: string | null;
  /** In decimal, because it may be too large for a JSON number. */
  readonly total: string;
}

interface WrongTotalParams {
  /** Empty if the run has no trace. */
  readonly nodes: readonly string[];
  readonly readCount: number;
  /** In decimal, because it may be too large for a JSON number. */
  readonly total: string;
  /** The least and the greatest acceptable total. They differ if some adds have an unknown outcome. */
  readonly min: number;
  readonly max: number;
}

interface BoundedTotal {
  /** Null in a history without a trace. */
  readonly node: string | null;
  readonly total: string;
  /** The least and the greatest total that the read could have returned. */
  readonly min: number;
  readonly max: number;
}

interface AtService {
  readonly node: string;
  readonly service: string;
}

export const COUNTER_WORDING = {
  "wrong-total": (p: WrongTotalParams): string => {
    const readers =
      p.nodes.length === 0 ? `in ${pluralize(p.readCount, "final read")}` : `on ${listNodes(p.nodes)}`;
    return `Wrong counter value ${readers}: expected ${describeRightTotal(p)}, got ${p.total}.`;
  },
  "impossible-total": (p: BoundedTotal): string => {
    const isOutOfBounds = Number(p.total) < p.min || Number(p.total) > p.max;
    const sums = isOutOfBounds
      ? `the adds could sum to ${describeBound(p)}`
      : "no combination of the adds had that sum";
    return `${p.node ?? "A read"} returned counter value ${p.total} when ${sums}.`;
  },
  "stale-total": (p: BoundedTotal): string =>
    `Stale read${p.node === null ? "" : ` on ${p.node}`}: expected ${describeBound(p)} after the acknowledged adds, got ${p.total}.`,
  "total-fell": (p: { node: string; from: string; to: string }): string =>
    `The counter on ${p.node} decreased from ${p.from} to ${p.to}, although no add was negative.`,
  "last-read-failed": (p: { node: string }): string =>
    `The final read on ${p.node} did not succeed, so its final state was not checked.`,

  // Which adds are missing
  "total-of-own-adds": (p: { node: string; total: number }): string =>
    `The adds sent to ${p.node} alone sum to ${p.total}.`,
  "killed-after-adds": (p: { node: string; at: Nanoseconds; sum: number }): string =>
    `${p.node} was killed at ${formatTime(p.at)}, and lost its in-memory state. Its adds until then summed to ${p.sum}.`,

  // Key-value services
  "stored-sum-differs": (p: AtService & { addedSum: number; storedSum: number }): string =>
    `${p.node}'s clients added a total of ${p.addedSum}, but its updates to ${p.service} added ${p.storedSum}.`,

  "label-total": (p: { nodes: readonly string[]; total: string; readCount: number }): string =>
    `${p.nodes.length === 0 ? pluralize(p.readCount, "final read") : p.nodes.join(", ")} returned ${p.total}`,
  "detail-acknowledged-adds": (p: {
    sums: readonly { node: string; count: number; sum: number }[];
  }): string => {
    const parts = p.sums.map(
      ({ node, count, sum }) => `${node} added ${sum} in ${pluralize(count, "request")}`,
    );
    return `Acknowledged adds: ${parts.join("; ")}`;
  },

  // Warnings
  "last-reads-undecided": "The final reads could not be checked.",
  "too-many-indeterminate-adds": (p: { count: number }): string =>
    `${pluralize(p.count, "add")} got no reply and may or may not have been applied, so there are too many possible sums.`,
  "no-final-read": "No final read succeeded, so nothing was checked.",
  "totals-differ": (p: { reads: readonly ReadTotal[] }): string =>
    `The nodes disagree on the final counter value: ${p.reads.map(({ node, total }) => `${node ?? "one node"} returned ${total}`).join(", ")}.`,
  "both-totals-are-allowed":
    "Both values are allowed, because some adds got no reply and may or may not have been applied.",
  "advice-never-go-back": "That is allowed before the final reads.",
  "advice-mark-final-reads":
    "Without final reads, every read must be up to date, as in Jepsen. If this counter is eventually consistent, add :final? true to the reads made after it has converged.",
} as const;

function describeBound({ total, min, max }: BoundedTotal): string {
  return Number(total) > max ? `at most ${max}` : `at least ${min}`;
}

function describeRightTotal({ total, min, max }: WrongTotalParams): string {
  if (min === max) return `${min}`;
  if (Number(total) < min) return `at least ${min}`;
  return Number(total) > max ? `at most ${max}` : "a possible sum of the adds";
}
