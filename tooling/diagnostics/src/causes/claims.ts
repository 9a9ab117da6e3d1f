/** What may be claimed in any workload, and the words for it. See claims.ts. */
import type { DropReason, Nanoseconds } from "@gossip-glomers/history";
import { DROP_CLAUSES } from "../wording/drops.ts";
import { formatTimes, listNodes } from "../wording/english.ts";
import { formatRoughDuration, formatTime } from "../wording/time.ts";
import { formatKeyedValue, type KeyedValue } from "../wording/values.ts";
import type { Terms } from "./rule.ts";
import { RULES, type RuleName } from "./rules.ts";

/** What became of a value at the nodes that lack it in the end. */
export type Fate = "never heard of" | "never showed" | "forgot" | "do not show";

interface Missing {
  readonly nodes: readonly string[];
  readonly of: number;
  readonly value: string;
  readonly fate: Fate;
  readonly isAcknowledged: boolean;
}

/** What a node shows its clients; or, if `to` is not null, tells another node. */
interface Kept {
  readonly node: string;
  readonly to: string | null;
  readonly rule: RuleName;
  readonly terms: Terms;
}

/** Who told a node of a value; null if a client gave it. */
interface Given extends KeyedValue {
  readonly node: string;
  readonly from: string | null;
}

interface Vain extends KeyedValue {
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

export const MISSING_VALUE_CLAIMS = {
  "value-missing": ({ nodes, of, value, fate, isAcknowledged }: Missing): string => {
    const although = `although it was ${isAcknowledged ? "acknowledged" : "once there"}.`;
    if (nodes.length === of && of > 1)
      return fate === "forgot" || fate === "do not show"
        ? `No read shows ${value} any more, ${although}`
        : `No client ever read ${value}, ${although}`;
    const deed = fate === "do not show" && nodes.length === 1 ? "does not show" : fate;
    return `${listNodes(nodes, of)} ${deed} ${value}, ${although}`;
  },

  "value-dropped-by-rule": (c: Given & Kept): string =>
    `${giftOf(c)}, but ${c.from === null ? "it" : c.node} ${deedOf(c)}.`,
  /** @param c `isRead` tells whether the node showed it to a client first, and not to another node */
  "value-replaced-by-list": (c: Given & Record<"hasMore" | "isRead", boolean> & { by: string }): string => {
    const word = c.isRead ? `${c.node}'s next read has just that list` : `${c.node} then sent just that list`;
    return `${giftOf(c)}. Then ${c.by}'s list came without it, and ${word}${c.hasMore ? ", plus newer values from clients" : ""}.`;
  },
  "value-not-in-next-read": (c: Given): string => `${giftOf(c)}, but even ${c.node}'s next read lacks it.`,
  "value-read-then-lost": (p: { node: string; value: number; key?: string; at: Nanoseconds }): string =>
    `${p.node} still showed ${formatKeyedValue(p)} at ${formatTime(p.at)}, and its next read lacks it.`,

  "value-messages-lost": (c: Vain): string => {
    // The same number may stand in other messages, and mean something else there.
    if (!c.isSure)
      return `${c.from} sent ${c.to} a message with ${formatKeyedValue(c)} in it${c.reason === null ? ", but it was lost" : DROP_CLAUSES[c.reason]}.`;
    const told = `${c.from} told ${c.to} of ${formatKeyedValue(c)}`;
    if (c.times === 1 && c.reason !== null && c.isOver)
      return c.reason === "loss"
        ? `${told} only once, and the network lost that message.`
        : `${told} once,${DROP_CLAUSES[c.reason]}, and never again.`;
    const how =
      c.reason === null || c.reason === "loss" ? ", but no such message arrived" : DROP_CLAUSES[c.reason];
    return `${c.from} tried ${formatTimes(c.times)} to tell ${c.to} of ${formatKeyedValue(c)}${how}.${c.isOver ? " Then it stopped." : ""}`;
  },
  "stopped-sending-after-ack": (
    c: KeyedValue & { from: string; to: string; by: string; text: string },
  ): string =>
    `After ${c.by}'s "${c.text}" for it, ${c.from} never told ${c.to} of ${formatKeyedValue(c)} again.`,
  "stopped-sending-to-peer": (p: { from: string; to: string }): string =>
    `After that, ${p.from} sent messages to other nodes but none to ${p.to}.`,

  "no-messages-between-nodes": (p: { node: string }): string =>
    `These nodes never send each other anything, so ${p.node} knows only what its own clients gave it.`,
  "field-always-empty": (c: { type: string; name: string; text: string; count: number }): string =>
    `All ${c.count} "${c.type}" messages between nodes have "${c.name}": ${c.text}.`,
  "value-sent-to-no-node": (p: { node: string; value: number; key?: string }): string =>
    `${p.node} had ${formatKeyedValue(p)}, but told no other node.`,
  "node-logged": (p: { node: string; text: string }): string => `${p.node} logged: ${p.text}.`,
  "reads-only-own-values": (p: { node: string }): string =>
    `${p.node}'s last read contains only values from its own clients.`,
  "read-lacks-range": ({
    node,
    earlier,
    number,
  }: {
    node: string;
    earlier: number;
    number: number;
  }): string =>
    `${node}'s last read lacks ${earlier === number ? `only ${number}` : `values only between ${earlier} and ${number}`}.`,
  "all-nodes-stopped-sending": (p: { at: Nanoseconds }): string =>
    `No node sent another node anything after ${formatTime(p.at)}.`,
  "silent-without-input": (p: { node: string; time: Nanoseconds }): string =>
    `${p.node} had the value, but sent nothing during ${formatRoughDuration(p.time)} without input.`,
  "sends-only-on-input": (p: { node: string }): string =>
    `${p.node} only ever sends right after it receives a message.`,
  "message-overtaken": (p: { from: string }): string => `A later message from ${p.from} had overtaken it.`,
  "value-not-sent-to-peer": (p: { from: string; value: number; key?: string; to: string }): string =>
    `${p.from} knew of ${formatKeyedValue(p)} and told ${p.to} of other values, but never of this one.`,
  "value-not-in-peer-reply": ({
    from,
    to,
    text,
    ...gift
  }: KeyedValue & { from: string; to: string; text: string }): string =>
    `${from} asked ${to} with ${text}, and the answer lacks ${formatKeyedValue(gift)}, though ${to} knew of it.`,
  "value-not-sent-by-holders": (p: {
    value: number;
    key?: string;
    holders: readonly string[];
    lacking: readonly string[];
  }): string =>
    `${formatKeyedValue(p)} reached ${listNodes(p.holders)}, but none of them told ${listNodes(p.lacking)}.`,
} as const;

const giftOf = (c: Given): string =>
  c.from === null
    ? `${c.node} was given ${formatKeyedValue(c)}`
    : `${c.from} told ${c.node} of ${formatKeyedValue(c)}`;

/** `shows every value it got except 0`, `tells n3 only the newest of what waits` */
function deedOf({ to, rule, terms }: Kept): string {
  const { deed, what } = RULES[rule];
  return deed?.(terms, to) ?? `${to === null ? "shows" : `tells ${to}`} ${what?.(terms, to)}`;
}
