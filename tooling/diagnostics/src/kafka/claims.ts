/**
 * What is claimed of logs, and the words for it. Of two offsets, `than` is the other one. A reason says "it" for the
 * message that its headline names.
 */

import type { Nanoseconds } from "@gossip-glomers/history";
import { formatTimes, listNodes, nameOrIt } from "../wording/english.ts";
import type { Operand, Renderer } from "../wording/phrase.ts";
import { formatRoughDuration } from "../wording/time.ts";
import { formatOperand } from "../wording/values.ts";

const ODDITIES = {
  "nonmonotonic-send": "Of two messages of one client the later got the lower offset.",
  "empty-transaction-graph": "No poll ever returned a message that was sent, so nothing could be checked.",
  "nothing-polled": "No poll that was answered had a key, so nothing was checked.",
  circle: "Polls showed messages before they can have been sent.",
};
export type Oddity = keyof typeof ODDITIES;
export const isOddity = (name: string): name is Oddity => name in ODDITIES;

export const KAFKA_CLAIMS = {
  odd: ({ oddity }: { readonly oddity: Oddity }): string => ODDITIES[oddity],
  "poll-skipped": (p: { client: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `A poll by ${p.client} skipped value ${formatOperand(p.value, renderer)} of key ${p.key}.`,
  "never-polled": (p: { value: number | Operand; key: string }, renderer: Renderer): string =>
    `No poll ever showed value ${formatOperand(p.value, renderer)} of key ${p.key}, although it was acknowledged.`,
  "given-to-several": ({
    nodes,
    offset,
    key,
    count,
  }: {
    nodes: readonly string[];
    offset: number;
    key: string;
    count: number;
  }): string => {
    const messages = `${count === 2 ? "two" : count} messages`;
    return nodes.length === 0 || nodes.length > 2
      ? `Offset ${offset} of key ${key} went to ${messages}.`
      : `${listNodes(nodes)} gave offset ${offset} of key ${key} to ${messages}.`;
  },
  "in-the-log-again": (
    p: { value: number | Operand; key: string; times: number },
    renderer: Renderer,
  ): string =>
    `Value ${formatOperand(p.value, renderer)} of key ${p.key} appears ${formatTimes(p.times)}, at different offsets.`,
  "shown-elsewhere": (
    p: { value: number | Operand; key: string; than: number; other: string; offset: number },
    renderer: Renderer,
  ): string =>
    `Value ${formatOperand(p.value, renderer)} of key ${p.key} got offset ${p.than}, but ${p.other} shows it at offset ${p.offset}.`,
  "got-after": (
    p: { client: string; value: number | Operand; key: string; other: string },
    renderer: Renderer,
  ): string =>
    `${p.client} got value ${formatOperand(p.value, renderer)} of key ${p.key} after the later value ${p.other}.`,
  "got-twice": (p: { client: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.client} got value ${formatOperand(p.value, renderer)} of key ${p.key} more than once in a row.`,
  "sent-by-nobody": (p: { node: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.node} showed value ${formatOperand(p.value, renderer)} of key ${p.key}, which nobody sent.`,
  "shows-refused-send": (
    p: { node: string; value: number | Operand; key: string },
    renderer: Renderer,
  ): string =>
    `${p.node} showed value ${formatOperand(p.value, renderer)} of key ${p.key}, though its send had been refused.`,
  "has-offset": (p: { value: number | Operand; key: string; offset: number }, renderer: Renderer): string =>
    `Value ${formatOperand(p.value, renderer)} of key ${p.key} has offset ${p.offset}.`,
  "always-empty": (p: { key: string }): string => `Polls always got an empty list for key ${p.key}.`,

  "answered-before": (p: {
    node: string;
    other: string;
    text: string;
    offset: number;
    than: number;
  }): string =>
    `When ${p.node} was polled, ${nameOrIt(p.other, p.node)} had not yet ${p.text} the message at offset ${p.offset}, but ${p.node} showed offset ${p.than}.`,
  "left-out": (p: { node: string; time: Nanoseconds }): string =>
    `${p.node} had received it ${formatRoughDuration(p.time)} before being polled, but left it out.`,
  "begins-late": (p: { count: number }): string =>
    `All ${p.count} non-empty lists in polls begin after the offset that was asked for.`,
  "begins-elsewhere": (p: { key: string; than: number; offset: number }): string =>
    `The client had asked for key ${p.key} from offset ${p.than} on, but the answer begins at ${p.offset}.`,
  "was-at-work": (p: { node: string; value: number | Operand; other: string }, renderer: Renderer): string =>
    `${p.node} was still handling value ${formatOperand(p.value, renderer)} when ${nameOrIt(p.other, p.node)} came.`,
  "offset-refused": (p: { service: string; node: string; before: string; text: string }): string =>
    `Meanwhile ${p.service} refused ${p.node}'s cas from ${p.before} to ${p.text}.`,
  "stored-later": (
    p: { node: string; service: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `${p.node} answered before it sent ${p.service} the request that stored ${formatOperand(p.value, renderer)}.`,
  "told-and-lost": (
    p: { from: string; to: string; value: number | Operand; key: string; times: number },
    renderer: Renderer,
  ): string =>
    `${p.from} told ${p.to} of ${formatOperand(p.value, renderer)} in key ${p.key} ${formatTimes(p.times)}, but no such message arrived.`,
  "told-others": (
    p: { from: string; value: number | Operand; key: string; to: string },
    renderer: Renderer,
  ): string =>
    `${p.from} told other nodes of ${formatOperand(p.value, renderer)} in key ${p.key}, but never ${p.to}.`,
  "told-no-node": (p: { from: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.from} told no other node of ${formatOperand(p.value, renderer)} in key ${p.key}.`,
  "each-count": (p: { nodes: readonly string[]; key: string }): string =>
    `${listNodes(p.nodes)} each number the messages of key ${p.key} for themselves.`,
  "both-own": (p: { nodes: readonly string[]; key: string }): string =>
    `Nodes pass messages on to the owner of their key, but ${listNodes(p.nodes)} each act as owner of key ${p.key}.`,
  "in-the-wrong-order": (p: { node: string; offset: number; than: number }): string =>
    `${p.node} put offset ${p.offset} before ${p.than} in one answer.`,
  "sorted-as-text": (p: { node: string; offset: number; than: number }): string =>
    `${p.node} put offset ${p.offset} before ${p.than}: sorted as strings, "${p.offset}" comes first.`,
} as const;
