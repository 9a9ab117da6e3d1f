/** What may be claimed in any workload, and the words for it. See claims.ts. */
import type { DropReason } from "@gossip-glomers/history";
import { HINDRANCES } from "../finding/losses.ts";
import { listed, often } from "../finding/phrase.ts";
import type { Terms } from "./rule.ts";
import { RULES, type RuleName } from "./rules.ts";
import { type Gift, named } from "./say.ts";
import { seconds } from "../finding/phrase.ts";
import { type Nanoseconds } from "@gossip-glomers/history";
import { duration } from "../finding/words.ts";

/** What became of a value at the nodes that lack it in the end. */
export type Fate = "never heard of" | "never showed" | "forgot" | "do not show";

interface Missing  {
readonly nodes: readonly string[];
  readonly of: number;
  readonly value: string;
  readonly fate: Fate;
  readonly isAcknowledged: boolean;
}

/** What a node shows its clients; or, if `to` is not null, tells another node. */
interface Kept  {
readonly node: string;
  readonly to: string | null;
  readonly rule: RuleName;
  readonly terms: Terms;
}

/** Who told a node of a value; null if a client gave it. */
interface Given extends Gift {
readonly node: string;
  readonly from: string | null;
}

interface Vain extends Gift {
readonly from: string;
readonly to: string;
readonly times: number;
  /** Where nobody knows which places of messages have values, it is only certain that a message has the number in it. */
  readonly isSure: boolean;
  /** How all of the messages were lost; null if in several ways. */
  readonly reason: DropReason | null;
  /** Whether the sentence should say that this was all. */
  readonly isOver: boolean;
}

export const COMMON_CLAIMS = {
  missing: ({ nodes, of, value, fate, isAcknowledged }: Missing): string => {
    const although = `although it was ${isAcknowledged ? "acknowledged" : "once there"}.`;
    if (nodes.length === of && of > 1)
      return fate === "forgot" || fate === "do not show"
        ? `No read shows ${value} any more, ${although}`
        : `No client ever read ${value}, ${although}`;
    const deed = fate === "do not show" && nodes.length === 1 ? "does not show" : fate;
    return `${listed(nodes, of)} ${deed} ${value}, ${although}`;
  },

  dropped: (c: Given & Kept): string => `${giftOf(c)}, but ${c.from === null ? "it" : c.node} ${deedOf(c)}.`,
  /** @param c `isRead` tells whether the node showed it to a client first, and not to another node */
  replaced: (c: Given & Record<"hasMore" | "isRead", boolean> & { by: string }): string => {
    const word = c.isRead ? `${c.node}'s next read has just that list` : `${c.node} then sent just that list`;
    return `${giftOf(c)}. Then ${c.by}'s list came without it, and ${word}${c.hasMore ? ", plus newer values from clients" : ""}.`;
  },
  "not-shown": (c: Given): string => `${giftOf(c)}, but even ${c.node}'s next read lacks it.`,
  "shown-before": (p: { node: string; value: number; key?: string; at: Nanoseconds }): string => `${p.node} still showed ${named(p)} at ${seconds(p.at)}, and its next read lacks it.`,

  "told-in-vain": (c: Vain): string => {
    // The same number may stand in other messages, and mean something else there.
    if (!c.isSure)
      return `${c.from} sent ${c.to} a message with ${named(c)} in it${c.reason === null ? ", but it was lost" : HINDRANCES[c.reason]}.`;
    const told = `${c.from} told ${c.to} of ${named(c)}`;
    if (c.times === 1 && c.reason !== null && c.isOver)
      return c.reason === "loss"
        ? `${told} only once, and the network lost that message.`
        : `${told} once,${HINDRANCES[c.reason]}, and never again.`;
    const how =
      c.reason === null || c.reason === "loss" ? ", but no such message arrived" : HINDRANCES[c.reason];
    return `${c.from} tried ${often(c.times)} to tell ${c.to} of ${named(c)}${how}.${c.isOver ? " Then it stopped." : ""}`;
  },
  "then-answered": (c: Gift & { from: string; to: string; by: string; text: string }): string =>
    `After ${c.by}'s "${c.text}" for it, ${c.from} never told ${c.to} of ${named(c)} again.`,
  "then-silent": (p: { from: string; to: string }): string => `After that, ${p.from} sent messages to other nodes but none to ${p.to}.`,

  "never-talk":
    (p: { node: string }): string => `These nodes never send each other anything, so ${p.node} knows only what its own clients gave it.`,
  "empty-field": (c: { type: string; name: string; text: string; count: number }): string =>
    `All ${c.count} "${c.type}" messages between nodes have "${c.name}": ${c.text}.`,
  "told-nobody": (p: { node: string; value: number; key?: string }): string => `${p.node} had ${named(p)}, but told no other node.`,
  logged: (p: { node: string; text: string }): string => `${p.node} logged: ${p.text}.`,
  "only-its-own": (p: { node: string }): string => `${p.node}'s last read contains only values from its own clients.`,
  "lacks-a-range": ({ node, earlier, number }: { node: string; earlier: number; number: number }): string =>
    `${node}'s last read lacks ${earlier === number ? `only ${number}` : `values only between ${earlier} and ${number}`}.`,
  "all-fell-silent": (p: { at: Nanoseconds }): string => `No node sent another node anything after ${seconds(p.at)}.`,
  "silent-without-input": (p: { node: string; time: Nanoseconds }): string => `${p.node} had the value, but sent nothing during ${duration(p.time)} without input.`,
  "sends-only-on-input": (p: { node: string }): string => `${p.node} only ever sends right after it receives a message.`,
  "overtaken-on-its-way": (p: { from: string }): string => `A later message from ${p.from} had overtaken it.`,
  "never-told": (p: { from: string; value: number; key?: string; to: string }): string => `${p.from} knew of ${named(p)} and told ${p.to} of other values, but never of this one.`,
  "not-in-the-answer": ({ from, to, text, ...gift }: Gift & { from: string; to: string; text: string }): string =>
    `${from} asked ${to} with ${text}, and the answer lacks ${named(gift)}, though ${to} knew of it.`,
  "none-told": (p: { value: number; key?: string; holders: readonly string[]; lacking: readonly string[] }): string => `${named(p)} reached ${listed(p.holders)}, but none of them told ${listed(p.lacking)}.`,
} as const;

const giftOf = (c: Given): string =>
  c.from === null ? `${c.node} was given ${named(c)}` : `${c.from} told ${c.node} of ${named(c)}`;

/** `shows every value it got except 0`, `tells n3 only the newest of what waits` */
function deedOf({ to, rule, terms }: Kept): string {
  const { deed, what } = RULES[rule];
  return deed?.(terms, to) ?? `${to === null ? "shows" : `tells ${to}`} ${what?.(terms, to)}`;
}
