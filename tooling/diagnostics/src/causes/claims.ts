/** The claims about a missing value. Their proofs are in test/proofs/missing-value.ts. */
import type { DropReason, Nanoseconds } from "@gossip-glomers/history";
import { type BodyExcerpt, formatBodyExcerpt } from "../wording/body-excerpt.ts";
import { DROP_CLAUSES } from "../wording/drops.ts";
import { formatTimes, listNodes } from "../wording/english.ts";
import { formatRoughDuration, formatTime } from "../wording/time.ts";
import { formatKeyedValue, type KeyedValue } from "../wording/values.ts";
import type { Terms } from "./rule.ts";
import { RULES, type RuleName } from "./rules.ts";

/** The history of a value at the nodes whose last read lacks it. */
export type Absence =
  /** No message delivered it to any of them. */
  | "never-received"
  /** None of them ever returned it. */
  | "never-read"
  /** Each of them had returned it earlier. */
  | "forgotten"
  /** Some of them had returned it earlier. */
  | "partly-forgotten";

interface MissingValue {
  readonly nodes: readonly string[];
  /** The number of nodes that answered reads. */
  readonly nodeCount: number;
  readonly value: string;
  readonly absence: Absence;
  readonly isAcknowledged: boolean;
}

interface ReceivedValue extends KeyedValue {
  readonly node: string;
  /** The peer that sent the value, or null if a client did. */
  readonly from: string | null;
}

interface DroppedValue extends ReceivedValue {
  /** The peer to which the node did not send the value, or null if its reads lack the value. */
  readonly to: string | null;
  readonly rule: RuleName;
  readonly terms: Terms;
}

interface ReplacedValue extends ReceivedValue {
  /** The peer whose list replaced the node's own. */
  readonly by: string;
  /** Whether the result also has values that clients sent after that list. */
  readonly hasNewerValues: boolean;
  /** Whether the result shows in a read. Otherwise it shows in a message to a peer. */
  readonly isSeenInRead: boolean;
}

interface ValueOnLink extends KeyedValue {
  readonly from: string;
  readonly to: string;
}

interface LostMessages extends ValueOnLink {
  readonly times: number;
  /** If false, the messages contain the number, but it may mean something else there. */
  readonly isCertain: boolean;
  /** Why the messages were dropped, or null if the reasons differ. */
  readonly reason: DropReason | null;
  /** Whether to add that the sender never tried again. */
  readonly isFinal: boolean;
}

export const MISSING_VALUE_CLAIMS = {
  "value-missing": (p: MissingValue): string => formatMissingValue(p),

  // A node had the value, and dropped it.
  "value-dropped-by-rule": (p: DroppedValue): string =>
    `${formatReceipt(p)}, but ${p.from === null ? "it" : p.node} ${formatRule(p)}.`,
  "value-replaced-by-list": (p: ReplacedValue): string => {
    const result = p.isSeenInRead
      ? `${p.node}'s next read has just that list`
      : `${p.node} then sent just that list`;
    const newer = p.hasNewerValues ? ", plus newer values from clients" : "";
    return `${formatReceipt(p)}. Then ${p.by}'s list came without it, and ${result}${newer}.`;
  },
  "value-not-in-next-read": (p: ReceivedValue): string =>
    `${formatReceipt(p)}, but even ${p.node}'s next read lacks it.`,
  "value-read-then-lost": (p: KeyedValue & { node: string; at: Nanoseconds }): string =>
    `${p.node} still showed ${formatKeyedValue(p)} at ${formatTime(p.at)}, and its next read lacks it.`,
  "message-overtaken": (p: { from: string }): string => `A later message from ${p.from} had overtaken it.`,
  "reads-only-own-values": (p: { node: string }): string =>
    `${p.node}'s last read contains only values from its own clients.`,
  "read-lacks-range": (p: { node: string; min: number; max: number }): string =>
    p.min === p.max
      ? `${p.node}'s last read lacks only ${p.min}.`
      : `${p.node}'s last read lacks values only between ${p.min} and ${p.max}.`,

  // The network dropped the value.
  "value-messages-lost": (p: LostMessages): string => formatLostMessages(p),
  "stopped-sending-after-ack": (p: ValueOnLink & { by: string; ackType: string }): string =>
    `After ${p.by}'s "${p.ackType}" for it, ${p.from} never told ${p.to} of ${formatKeyedValue(p)} again.`,
  "stopped-sending-to-peer": (p: { from: string; to: string }): string =>
    `After that, ${p.from} sent messages to other nodes but none to ${p.to}.`,

  // The value was never sent.
  "no-messages-between-nodes": (p: { node: string }): string =>
    `These nodes never send each other anything, so ${p.node} knows only what its own clients gave it.`,
  "field-always-empty": (p: { type: string; field: string; json: string; count: number }): string =>
    `All ${p.count} "${p.type}" messages between nodes have "${p.field}": ${p.json}.`,
  "value-sent-to-no-node": (p: KeyedValue & { node: string }): string =>
    `${p.node} had ${formatKeyedValue(p)}, but told no other node.`,
  "value-not-sent-to-peer": (p: ValueOnLink): string =>
    `${p.from} knew of ${formatKeyedValue(p)} and told ${p.to} of other values, but never of this one.`,
  "value-not-sent-by-holders": (
    p: KeyedValue & { holders: readonly string[]; lacking: readonly string[] },
  ): string =>
    `${formatKeyedValue(p)} reached ${listNodes(p.holders)}, but none of them told ${listNodes(p.lacking)}.`,
  "value-not-in-peer-reply": (p: ValueOnLink & { request: BodyExcerpt }): string =>
    `${p.from} asked ${p.to} with ${formatBodyExcerpt(p.request)}, and the answer lacks ${formatKeyedValue(p)}, though ${p.to} knew of it.`,
  "node-logged": (p: { node: string; text: string }): string => `${p.node} logged: ${p.text}.`,
  "all-nodes-stopped-sending": (p: { at: Nanoseconds }): string =>
    `No node sent another node anything after ${formatTime(p.at)}.`,
  "silent-without-input": (p: { node: string; duration: Nanoseconds }): string =>
    `${p.node} had the value, but sent nothing during ${formatRoughDuration(p.duration)} without input.`,
  "sends-only-on-input": (p: { node: string }): string =>
    `${p.node} only ever sends right after it receives a message.`,
} as const;

function formatMissingValue({ nodes, nodeCount, value, absence, isAcknowledged }: MissingValue): string {
  const although = `although it was ${isAcknowledged ? "acknowledged" : "once there"}.`;
  if (nodes.length === nodeCount && nodeCount > 1) {
    const wasRead = absence === "forgotten" || absence === "partly-forgotten";
    return wasRead
      ? `No read shows ${value} any more, ${although}`
      : `No client ever read ${value}, ${although}`;
  }
  const verbs: { readonly [Each in Absence]: string } = {
    "never-received": "never heard of",
    "never-read": "never showed",
    forgotten: "forgot",
    "partly-forgotten": nodes.length === 1 ? "does not show" : "do not show",
  };
  return `${listNodes(nodes, nodeCount)} ${verbs[absence]} ${value}, ${although}`;
}

function formatLostMessages(lost: LostMessages): string {
  const { from, to, times, reason, isCertain, isFinal } = lost;
  const value = formatKeyedValue(lost);
  if (!isCertain) {
    // Other messages may contain the same number with another meaning, so the count is not given.
    const clause = reason === null ? ", but it was lost" : DROP_CLAUSES[reason];
    return `${from} sent ${to} a message with ${value} in it${clause}.`;
  }
  if (times === 1 && reason !== null && isFinal) {
    return reason === "loss"
      ? `${from} told ${to} of ${value} only once, and the network lost that message.`
      : `${from} told ${to} of ${value} once,${DROP_CLAUSES[reason]}, and never again.`;
  }
  const clause =
    reason === null || reason === "loss" ? ", but no such message arrived" : DROP_CLAUSES[reason];
  const ending = isFinal ? " Then it stopped." : "";
  return `${from} tried ${formatTimes(times)} to tell ${to} of ${value}${clause}.${ending}`;
}

function formatReceipt(received: ReceivedValue): string {
  const { node, from } = received;
  const value = formatKeyedValue(received);
  return from === null ? `${node} was given ${value}` : `${from} told ${node} of ${value}`;
}

/** `shows every value it got except 0`, `tells n3 only what its own clients gave it` */
function formatRule({ to, rule, terms }: DroppedValue): string {
  const { deed, what } = RULES[rule];
  return deed?.(terms, to) ?? `${to === null ? "shows" : `tells ${to}`} ${what?.(terms, to)}`;
}
