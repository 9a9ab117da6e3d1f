/** Why a node that had a fact does not show it: the rule by which it keeps what it does, if one fits. */

import { getOrAdd, perRun } from "@gossip-glomers/checkers";
import { isClient, printExactJson, type SendEvent } from "@gossip-glomers/history";
import type { TracePosition } from "../evidence/journal.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { type Box, shownBox } from "./box.ts";
import { whyDropped } from "./dropped.ts";
import { triesIn } from "./lost.ts";
import { type Explanation, type Missing, namesOf } from "./missing.ts";
import { whyReplaced } from "./replaced.ts";

/** They are the same for all facts. */
const boxesOf = perRun((): Map<string, Box> => new Map());

/** Undefined if none of the nodes that lack the fact is known to have had it. */
export function whyInside(missing: Missing): Explanation | undefined {
  const { flow: knowledge, fact, origin, request, arrivals, lacking, answers, shownAt, spreadOf } = missing;
  /** When a node came to know it. */
  const timeAt = (node: string): TracePosition => {
    const message = node === origin ? request : arrivals.get(node);
    return message === undefined || (!spreadOf(fact).isCertain && node !== origin)
      ? Number.POSITIVE_INFINITY
      : knowledge.journal.arrivalPosition(message);
  };
  const isBefore = (node: string): boolean => {
    const [first, last] = [timeAt(node), answers.get(node)?.at(-1)];
    return last !== undefined && first < last.asked;
  };
  // That a node once showed it says more than that it was told, and whoever got it first may have kept it from the others.
  const [node] = lacking
    .filter((name) => shownAt(name) !== undefined || isBefore(name))
    .toSorted(
      (one, other) => (shownAt(other) ?? -1) - (shownAt(one) ?? -1) || timeAt(one) - timeAt(other) || 0,
    );
  if (node === undefined) return undefined;
  const link = { kind: "inside", node } as const;
  const box = getOrAdd(boxesOf(knowledge.run), node, () =>
    shownBox(knowledge, node, answers.get(node) ?? []),
  );
  const dropped = whyDropped(knowledge.run, box, fact) ?? whyReplaced(missing, node);
  const [first, shown] = [knowledge.firstReceiptsAt(node).get(fact)?.message, shownAt(node)];
  // Who shows only what comes back from others had to tell it them, and may have done so in vain.
  const isPassedOn =
    dropped?.claims.some(({ kind }) => kind === "value-replaced-by-list") ?? shown === undefined;
  if (isPassedOn && node === origin && triesIn(missing, fact).length > 0) return undefined;
  if (dropped !== undefined) return { link, ...dropped };
  const messages = first === undefined ? [] : [first.id];
  const from = first === undefined || isClient(first.src) ? null : first.src;
  const claim: Claim =
    shown === undefined
      ? { kind: "value-not-in-next-read", node, from, ...namesOf(fact), messages }
      : { kind: "value-read-then-lost", node, ...namesOf(fact), at: shown };
  const { journal } = knowledge;
  const isAhead = (one: SendEvent) =>
    one.id > (first?.id ?? 0) && journal.arrivalPosition(one) < timeAt(node) && knowledge.hasCarrierType(one);
  const ahead =
    from === null || shown !== undefined ? undefined : journal.sentOnLink(from, node).find(isAhead);
  if (from !== null && ahead !== undefined) {
    const order: Claim = { kind: "message-overtaken", from, messages: [...messages, ahead.id] };
    return { link, claims: [claim, order], advice: phrase("advice-drops-out-of-order") };
  }
  const pattern = endOfRange(first, fact) ?? patternAt(missing, node);
  return { link, claims: [claim, ...(pattern?.claims ?? [])], advice: pattern?.advice };
}

/** A value that came as the last of a range: 35 in `[[26,31],[34,35]]`. */
function endOfRange(message: SendEvent | undefined, { value }: WrittenValue): Cause | undefined {
  const pairs = printExactJson(message?.body ?? null).match(/\[\d+,\d+\]/g) ?? [];
  const ends = pairs.flatMap((pair) => pair.slice(1, -1).split(",").map(Number));
  const range = pairs.find((pair) => pair.endsWith(`,${value}]`));
  if (!range || pairs.length < 2 || ends.some((end, at) => end < (ends[at - 1] ?? 0))) return undefined;
  return { claims: [], advice: phrase("advice-range-end-included", { text: range }) };
}

/** Fewer values may form a pattern by chance. */
const ENOUGH = 3;
const SIGN_BIT = phrase("advice-sign-bit");

/** What the values in a node's last read, or those that it lacks, have in common. No message needs to be understood for that. */
export function patternAt({ flow: knowledge, answers, all }: Missing, node: string): Cause | undefined {
  const shown = answers.get(node)?.at(-1)?.facts ?? new Set();
  const given = new Set(
    knowledge.journal
      .deliveriesTo(node)
      .flatMap(({ message }) => knowledge.writtenValues.inRequest(message.id)),
  );
  const values = knowledge.writtenValues.all.flatMap((fact) => (shown.has(fact) ? [] : fact.value));
  const isEnough = values.length >= ENOUGH && shown.size * values.length >= ENOUGH * ENOUGH;
  if (isEnough && knowledge.nodes.length > 1 && [...shown].every((fact) => given.has(fact)))
    return cause({ kind: "reads-only-own-values", node }, phrase("advice-keeps-received-values"));
  if (all.every(({ value }) => value % 32 === 31)) return { claims: [], advice: SIGN_BIT };
  const [earlier, number] = [Math.min(...values), Math.max(...values)];
  // A node may keep what its own clients gave it, and lose only what it hears.
  const isOutside = (fact: WrittenValue) => given.has(fact) || fact.value < earlier || fact.value > number;
  const isRange = [...shown].every(isOutside) && [...shown].some(({ value }) => value < earlier - ENOUGH);
  const isEnd = [...shown].every((fact) => given.has(fact) || fact.value < earlier);
  if (!isRange || (values.length < ENOUGH && !(isEnd && all.some((fact) => given.has(fact)))))
    return undefined;
  return cause(
    { kind: "read-lacks-range", node, min: earlier, max: number },
    isEnd ? phrase("advice-size-limit") : phrase("advice-index-wraps"),
  );
}
