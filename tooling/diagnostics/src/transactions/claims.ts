/**
 * What is claimed of transactions, and the words for it. See ../causes/claims.ts. `by` wrote a value or put it somewhere, `got` was read.
 * Services are nodes here, too.
 */

import type { Nanoseconds } from "@gossip-glomers/history";
import { formatTimes, listNodes, nameOrIt, possessiveOrIts } from "../wording/english.ts";
import type { Operand, Renderer } from "../wording/phrase.ts";
import { formatRoughDuration, formatTime } from "../wording/time.ts";
import { formatOperand } from "../wording/values.ts";

export const TRANSACTION_CLAIMS = {
  "answered-otherwise": (p: { node: string; text: string; got: string }): string =>
    `${p.node} answered ${p.text} with ${p.got}.`,
  "found-nothing": (
    p: { node: string; key: string; by: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `${p.node} showed nothing in key ${p.key} after ${nameOrIt(p.by, p.node)} had confirmed ${formatOperand(p.value, renderer)} there.`,
  "read-without": (
    p: { node: string; key: string; value: number | Operand; by: string },
    renderer: Renderer,
  ): string =>
    `${p.node} showed key ${p.key} without ${formatOperand(p.value, renderer)}, which ${nameOrIt(p.by, p.node)} had confirmed.`,
  "read-replaced": (
    p: { node: string; got: string; key: string; by: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `${p.node} showed ${p.got} in key ${p.key} after ${nameOrIt(p.by, p.node)} had confirmed a change to ${formatOperand(p.value, renderer)}.`,
  half: (c: {
    node: string;
    key: string;
    otherKey: string;
    otherValue: number | string;
    value: string;
  }): string =>
    c.key === c.otherKey
      ? `${c.node} showed half a transaction: key ${c.key} with ${c.otherValue}, not ${c.value}.`
      : `${c.node} showed half a transaction: key ${c.otherKey} with ${c.otherValue}, but key ${c.key} without ${c.value}.`,
  "both-wrote-over": (p: { client: string; other: string; got: string; key: string }): string =>
    `${p.client} and ${p.other} both read ${p.got} from key ${p.key}, and both changed it.`,
  "each-missed": (p: { client: string; other: string; key: string; otherKey: string }): string =>
    `${p.client} and ${p.other} missed each other's writes in keys ${p.key} and ${p.otherKey}.`,
  "wrote-after": (
    p: {
      client: string;
      other: string;
      value: number | Operand;
      key: string;
      otherValue: number | string;
      got: string;
      otherKey: string;
    },
    renderer: Renderer,
  ): string =>
    `${p.client} missed ${p.other}'s ${formatOperand(p.value, renderer)} in key ${p.key}, yet its ${p.otherValue} follows ${p.got} in key ${p.otherKey}.`,
  "each-built": (p: { client: string; other: string }): string =>
    `The transactions of ${p.client} and ${p.other} each built on the other one.`,
  "wrong-order": (
    p: { key: string; value: number | Operand; otherValue: number | string },
    renderer: Renderer,
  ): string =>
    `Key ${p.key} has ${formatOperand(p.value, renderer)} before ${p.otherValue}, which was there first.`,
  circle: (p: { count: number }): string =>
    `${p.count} transactions would each have to precede the next, and the last the first.`,
  missed: (
    p: { client: string; other: string; value: number | Operand; key: string },
    renderer: Renderer,
  ): string => `${p.client} missed ${p.other}'s ${formatOperand(p.value, renderer)} in key ${p.key}.`,
  "shows-refused": (p: { node: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.node} showed ${formatOperand(p.value, renderer)} in key ${p.key}, which only a refused transaction wrote.`,
  "shows-nobodys": (p: { node: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.node} showed ${formatOperand(p.value, renderer)} in key ${p.key}, which nobody had written there.`,
  "shows-later": (p: { node: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.node} showed ${formatOperand(p.value, renderer)} in key ${p.key}, which the transaction writes only after that read.`,
  "shows-early": (p: { node: string; value: number | Operand; key: string }, renderer: Renderer): string =>
    `${p.node} showed ${formatOperand(p.value, renderer)} in key ${p.key} before any client had written it.`,
  "shows-twice": (
    p: { value: number | Operand; key: string; node: string; times: number },
    renderer: Renderer,
  ): string =>
    `A client appended ${formatOperand(p.value, renderer)} to key ${p.key} once, but ${p.node} showed it ${formatTimes(p.times)}.`,
  "own-write-unseen": (
    p: { node: string; got: string; key: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `${p.node} showed ${p.got} in key ${p.key}, though the transaction writes ${formatOperand(p.value, renderer)} before that read.`,
  "came-between": (c: {
    node: string;
    got: string;
    key: string;
    read: string | null;
    appended: readonly string[];
  }): string =>
    `${c.node} showed ${c.got} in key ${c.key}; the transaction ${c.read === null ? "" : `read ${c.read}, then `}appended ${listNodes(c.appended)}.`,
  "two-states": (
    p: { node: string; key: string; value: number | Operand; got: string },
    renderer: Renderer,
  ): string =>
    `${p.node} showed one transaction two states of key ${p.key}: ${formatOperand(p.value, renderer)} and ${p.got}.`,
  "two-orders": (
    p: { by: string; value: number | Operand; key: string; node: string; got: string },
    renderer: Renderer,
  ): string =>
    `${p.by} read ${formatOperand(p.value, renderer)} from key ${p.key}, but ${p.node} read ${p.got}.`,

  accepted: (
    p: { node: string; other: string; value: number | Operand; key: string; client: string },
    renderer: Renderer,
  ): string =>
    `${p.node} received ${possessiveOrIts(p.other, p.node)} write of ${formatOperand(p.value, renderer)} to key ${p.key} before ${p.client}'s write, which still succeeded.`,
  "had-it-late": (
    p: {
      node: string;
      text: string;
      value: number | Operand;
      by: string;
      at: Nanoseconds;
      other: string;
      key: string;
    },
    renderer: Renderer,
  ): string =>
    `${p.node} ${p.text} ${formatOperand(p.value, renderer)} from ${nameOrIt(p.by, p.node)} only at ${formatTime(p.at)}, after ${nameOrIt(p.other, p.node)} had asked for key ${p.key}.`,
  "first-try": (p: { node: string; key: string; service: string; got: string }): string =>
    `${p.node} answered with what it had read of key ${p.key} before ${p.service} refused its cas. The cas that succeeded expected ${p.got} there.`,
  "added-again": (
    p: { node: string; count: number; value: number | Operand; key: string },
    renderer: Renderer,
  ): string =>
    `${p.node} put ${p.count} copies of ${formatOperand(p.value, renderer)} into key ${p.key} with a single cas.`,
  "not-stored": (p: { node: string; service: string; client: string }): string =>
    `${p.node} sent ${p.service} no write or cas while it handled ${p.client}'s transaction.`,
  "answered-unheard": (p: { node: string; other: string; time: Nanoseconds; client: string }): string =>
    `${p.node} asked ${nameOrIt(p.other, p.node)}, had no answer after ${formatRoughDuration(p.time)}, and then answered ${p.client} by itself.`,
  "stored-without": (
    p: { by: string; key: string; node: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `${p.by} stored key ${p.key} at ${p.node} without ${formatOperand(p.value, renderer)}, which the stored list had.`,
  "answered-without": (
    p: { node: string; value: number | Operand; at: Nanoseconds; other: string },
    renderer: Renderer,
  ): string =>
    `${p.node} received ${formatOperand(p.value, renderer)} at ${formatTime(p.at)}, but answered ${nameOrIt(p.other, p.node)} without it.`,
  "arrived-last": (
    p: { by: string; node: string; got: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `${p.by} told ${p.node} of ${p.got}, and then of ${formatOperand(p.value, renderer)}, but ${p.got} arrived last.`,
  "one-by-one": (
    p: { node: string; otherValue: number | string; by: string; value: number | Operand; other: string },
    renderer: Renderer,
  ): string =>
    `${p.node} got value ${p.otherValue} from ${nameOrIt(p.by, p.node)} before value ${formatOperand(p.value, renderer)}, and ${nameOrIt(p.other, p.node)} read in between.`,
  "half-undone": (
    p: { client: string; value: number | Operand; got: string; key: string },
    renderer: Renderer,
  ): string =>
    `${p.client}'s refused transaction asked to write ${formatOperand(p.value, renderer)} and then ${p.got} to key ${p.key}. Afterwards the key held ${formatOperand(p.value, renderer)}.`,
  "never-its-own": (p: { count: number }): string =>
    `None of the ${p.count} reads that follow their transaction's own write to the key shows that write.`,
  grown: (p: { count: number; size: number }): string =>
    `${p.count} of the ${p.size} reads that precede their own transaction's append to the key already contain it.`,
  "given-otherwise": (
    p: { service: string; node: string; value: number | Operand; key: string; got: string },
    renderer: Renderer,
  ): string =>
    `${p.service} gave ${p.node} ${formatOperand(p.value, renderer)} for key ${p.key}, but ${p.node} answered with ${p.got}.`,
  "name-taken": (p: { node: string; service: string; name: string; by: string }): string =>
    `${p.node} put a list into ${p.service} as ${p.name}, where ${nameOrIt(p.by, p.node)} had put another one.`,
  "never-found": (p: { count: number }): string =>
    `All ${p.count} reads of keys that their transaction had not written found nothing.`,
  "only-reads-unchecked": (_: { count: number }): string =>
    "No two clients were shown the same value of a key that they then changed.",
  "got-both-at-once": (p: { node: string }): string =>
    `${p.node} received both transactions before it answered either.`,
  "wrote-meanwhile": (
    p: { node: string; client: string; value: number | Operand },
    renderer: Renderer,
  ): string =>
    `Meanwhile ${p.node} carried out ${p.client}'s transaction, which wrote ${formatOperand(p.value, renderer)}.`,
  "given-away": (p: { by: string; value: number | Operand; node: string }, renderer: Renderer): string =>
    `${p.by} had already sent ${formatOperand(p.value, renderer)} to ${p.node}.`,
} as const;
