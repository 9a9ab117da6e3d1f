/** Claims about counters. Their proofs are in test/proofs/counter.ts. */
import type { DropReason, Nanoseconds } from "@gossip-glomers/history";
import { DROP_CLAUSES } from "../wording/drops.ts";
import { listNodes, pluralize } from "../wording/english.ts";
import { firstWords } from "../wording/excerpts.ts";
import { formatRoughDuration, formatTime } from "../wording/time.ts";
import type { MergeModel, MergeRule, MergeTarget } from "./merge-models.ts";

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

interface AtService {
  readonly node: string;
  readonly service: string;
}

const OWN_NUMBERS: Readonly<Record<MergeTarget, string>> = {
  total: "its total",
  sender: "its count for the sender",
  entries: "its own entry",
};

const MERGE_CLAUSES: Readonly<Record<MergeRule, (own: string, received: string) => string>> = {
  add: (own, received) => `adds ${received} to ${own}`,
  maximum: (own, received) => `takes the maximum of ${own} and ${received}`,
  replace: (own, received) => `replaces ${own} with ${received}`,
};

export const COUNTER_CLAIMS = {
  "wrong-total": (p: WrongTotalParams): string => {
    const readers = p.nodes.length === 0 ? pluralize(p.readCount, "last read") : listNodes(p.nodes);
    return `${readers} answered ${p.total}, but the adds sum to ${describeRightTotal(p)}.`;
  },

  // Which adds are missing
  "total-of-positive-adds": (p: { total: number }): string =>
    `${p.total} is the sum of the positive adds alone.`,
  "total-of-own-adds": (p: { node: string; total: number }): string =>
    `${p.total} is the sum of the adds at ${p.node} alone.`,
  "total-omits-node": (p: { omitted: string; total: number }): string =>
    `${p.total} is the sum of all adds but those at ${p.omitted}.`,
  "killed-after-adds": (p: { node: string; at: Nanoseconds; sum: number }): string =>
    `${p.node} was killed at ${formatTime(p.at)}, and lost what was in its memory. Its adds until then summed to ${p.sum}.`,
  "adds-overlapped": (p: { node: string }): string =>
    `${p.node} got an add before it had answered the previous one.`,

  // Replication between nodes
  "total-matches-merge": (p: MergeModel & { node: string; total: number }): string => {
    const field = `"${firstWords(p.field, 2)}" in every "${firstWords(p.messageType, 2)}"`;
    const received = p.target === "entries" ? `each entry of ${field}` : `the ${field}`;
    const clause = MERGE_CLAUSES[p.rule](OWN_NUMBERS[p.target], received);
    return `${p.total} results if ${p.node} ${clause}.`;
  },
  "delta-lost": (p: { node: string; to: string; delta: number; reason: DropReason | null }): string =>
    `${p.node} told ${p.to} of ${p.delta}${p.reason === null ? ", but the message never arrived" : DROP_CLAUSES[p.reason]}.`,
  "add-never-reached": (p: { node: string; to: string; delta: number }): string =>
    `${p.node} got an add of ${p.delta}. No later message from it reached ${p.to} in time, directly or via other nodes.`,
  "add-held-while-idle": (p: { node: string; delta: number; duration: Nanoseconds }): string =>
    `${p.node} got an add of ${p.delta}, but told no node during ${formatRoughDuration(p.duration)} without input.`,
  "answered-before-replies": (p: { node: string; type: string; callees: readonly string[] }): string =>
    `While it handled the read, ${p.node} sent "${firstWords(p.type, 2)}" to ${listNodes(p.callees)}, but answered before it had a reply.`,

  // Key-value services
  "service-returned-right-total": (p: AtService & { total: number }): string =>
    `${p.service} had answered ${p.node}'s last read with ${p.total}.`,
  "cas-does-not-match-add": (p: AtService & { delta: number; cas: { from: number; to: number } }): string =>
    `For an add of ${p.delta}, ${p.node} changed ${p.service} from ${p.cas.from} to ${p.cas.to}.`,
  "failed-cas-sum-is-missing": (p: AtService & { count: number; missingSum: number }): string =>
    `${p.service} refused ${p.count} of ${p.node}'s changes by cas. They would have added ${p.missingSum}, exactly what ${p.node} never stored.`,
  "stored-sum-differs": (p: AtService & { addedSum: number; storedSum: number }): string =>
    `${p.node}'s clients added ${p.addedSum}, but its updates of ${p.service} added ${p.storedSum}.`,
} as const;

function describeRightTotal({ total, min, max }: WrongTotalParams): string {
  if (min === max) return `${min}`;
  if (Number(total) < min) return `at least ${min}`;
  return Number(total) > max ? `at most ${max}` : "something else";
}
