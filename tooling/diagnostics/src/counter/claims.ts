/** What is claimed of counters, and the words for it. */
import type { DropReason, Nanoseconds } from "@gossip-glomers/history";
import { DROP_CLAUSES } from "../wording/drops.ts";
import { listNodes, pluralize } from "../wording/english.ts";
import { formatTime } from "../wording/time.ts";

interface WrongTotal {
  readonly nodes: readonly string[];
  readonly reads: number;
  readonly total: string;
  /** The least and the greatest sum that the adds may make. */
  readonly least: number;
  readonly most: number;
}

/** Adds of which a wrong answer is the sum. */
const PARTS = {
  "above 0": (): string => "the adds above 0",
  "own below 0": (nodes: string): string => `the adds above 0 and the negative ones at ${nodes}`,
  some: (nodes: string): string => `the adds at ${nodes}`,
  others: (nodes: string): string => `all adds but those at ${nodes}`,
} as const;
export type Part = keyof typeof PARTS;

/** What stands beside a number: `"id" n0-1`. In a list it has no name. */
const markOf = ({ name, text }: { name: string; text: string }): string =>
  `${/^\d+$|^#$/.test(name) ? "number" : `"${name}"`} ${text}`;

export const COUNTER_CLAIMS = {
  "wrong-total": ({ nodes, reads, total, least, most }: WrongTotal): string => {
    const who = nodes.length === 0 ? pluralize(reads, "last read") : listNodes(nodes);
    const low = Number(total) < least ? `at least ${least}` : "something else";
    const bound = Number(total) > most ? `at most ${most}` : low;
    return `${who} answered ${total}, but the adds sum to ${least === most ? least : bound}.`;
  },
  "is-the-sum-of": (c: { nodes: readonly string[]; number: number; part: Part }): string =>
    `${c.number} is just the sum of ${PARTS[c.part](listNodes(c.nodes))}.`,
  /** @param c `sum` is the most that the adds made, or the least */
  "beyond-all-adds": (c: { node: string; number: number; sum: number; adds: readonly number[] }): string => {
    const bound = `the adds so far could make ${c.number > 0 ? "at most" : "no less than"} ${c.sum}`;
    const all = `only ${c.adds.length === 1 ? "an add" : "adds"} of ${c.adds.join(", ")} could count`;
    return `${c.node} answered ${c.number}, when ${c.adds.length === 0 || c.adds.length > 3 ? bound : all}.`;
  },
  "nothing-came-since": (p: { from: string; number: number; to: string }): string =>
    `${p.from} got an add of ${p.number}. No later message from it reached ${p.to} in time, directly or via other nodes.`,
  /** @param c of each node its sum, or what it added and what it subtracted */
  "told-rightly": (c: {
    to: string;
    nodes: readonly string[];
    sums: readonly (readonly number[])[];
  }): string =>
    `${c.to} was told the right sums: ${c.nodes.map((node, at) => `${c.sums[at]?.join(" − ")} by ${node}`).join(", ")}.`,
  "same-rows": (p: { count: number }): string =>
    `In each of ${p.count} messages, the nested objects or lists are copies of each other.`,
  "told-too-often": (c: { to: string; number: number; count: number; size: number }): string =>
    `Other nodes got ${pluralize(c.size, "add")} of ${c.number}, but ${c.to} received and counted ${c.count}.`,
  "counted-again": (c: { from: string; to: string; number: number; name: string; text: string }): string =>
    `${c.from} told ${c.to} more than once of an add of ${c.number}, always with ${markOf(c)}, and ${c.to} counted it each time.`,
  "taken-for-the-same": (c: {
    node: string;
    earlier: number;
    number: number;
    name: string;
    text: string;
    before: string;
  }): string =>
    c.text === c.before
      ? `${c.node} heard of an add of ${c.earlier} and of one of ${c.number}, both with ${markOf(c)}, and counted only the first.`
      : `${c.node} heard of an add of ${c.earlier}, numbered ${c.before}, and then did not count an add of ${c.number} with ${markOf(c)}.`,
  "sums-added": (c: { from: string; to: string; earlier: number; number: number }): string =>
    c.earlier === c.number
      ? `${c.from} told ${c.to} of ${c.number} more than once, and ${c.to} added it each time.`
      : `${c.from} told ${c.to} that its adds sum to ${c.earlier}, and later ${c.number}. ${c.to} added both.`,
  "number-lost": (c: { from: string; to: string; number: number; reason: DropReason | null }): string =>
    `${c.from} told ${c.to} of ${c.number}${c.reason === null ? ", but the message never arrived" : DROP_CLAUSES[c.reason]}.`,
  /** What a node was told, and what it has in place of that, with the marks that stand beside them. */
  "kept-the-wrong-sum": (c: {
    from: string;
    to: string;
    other: string;
    earlier: number;
    number: number;
    name: string;
    text: string;
    before: string;
  }): string => {
    const marks =
      c.text === c.before
        ? `Both have ${markOf(c)}.`
        : `${c.number} came with ${markOf(c)}, and ${c.earlier} with ${c.before}.`;
    return `${c.from} told ${c.to} that the adds at ${c.other} sum to ${c.number}, but ${c.to} counted ${c.earlier}.${c.name === "" ? "" : ` ${marks}`}`;
  },
  "took-the-total": (p: { to: string; earlier: number; from: string; number: number }): string =>
    `${p.to} had ${p.earlier} when ${p.from} told it ${p.number}, and adopted that value.`,
  /** @param c `earlier` is what it was told, and `number` what it told others then */
  "took-back": (c: { from: string; to: string; sum: number; earlier: number; number: number }): string =>
    `${c.to}'s own adds summed to ${c.sum} when ${c.from} told it ${c.earlier}. Later ${c.to} itself reported ${c.number}.`,
  "lists-other-adds": (p: { node: string; count: number; sum: number; size: number }): string =>
    `${p.node} sent a list of ${p.count} numbers that sum to ${p.sum}, but there were ${p.size} adds.`,
  "took-an-older-entry": (p: { to: string; before: string; from: string; text: string }): string =>
    `${p.to} had ${p.before} under its own name. ${p.from} sent it the older ${p.text}, and later ${p.to} itself reported that.`,
  "told-a-wrong-sum": (p: { from: string; to: string; number: number; sum: number }): string =>
    `${p.from} told ${p.to} of ${p.number}, but its own adds summed to ${p.sum} by then.`,
  "killed-with-adds": (p: { node: string; at: Nanoseconds; sum: number }): string =>
    `${p.node} was killed at ${formatTime(p.at)}, and lost what was in its memory. Its adds until then summed to ${p.sum}.`,

  "stored-more": (p: {
    at: Nanoseconds;
    node: string;
    sum: number;
    number: number;
    service: string;
  }): string =>
    `By ${formatTime(p.at)}, ${p.node}'s clients had asked it to add ${p.sum}, but ${p.node} had added ${p.number} to what ${p.service} has.`,
  "refused-the-rest": (p: { service: string; count: number; node: string; number: number }): string =>
    `${p.service} refused ${p.count} of ${p.node}'s cas requests. They would have added ${p.number}, exactly what ${p.node} never stored.`,
  "last-stored": (p: { node: string; number: number; service: string; sum: number }): string =>
    `${p.node} last stored ${p.number} at ${p.service}, but its own adds sum to ${p.sum}.`,
  "stored-otherwise": (p: {
    number: number;
    node: string;
    service: string;
    earlier: number;
    sum: number;
  }): string => `For an add of ${p.number}, ${p.node} changed ${p.service} from ${p.earlier} to ${p.sum}.`,
  "forgot-meanwhile": (p: {
    node: string;
    service: string;
    earlier: number;
    number: number;
    sum: number;
  }): string =>
    `While ${p.node} waited for ${p.service} to confirm ${p.earlier}, its clients added ${p.number}. Its next successful change adds ${p.sum}, just what came after that.`,
} as const;
