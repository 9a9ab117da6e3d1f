/** Why a node that had a fact does not show it: the rule by which it keeps what it does, if one fits. */
import type { SendEvent } from "@gossip-glomers/history";
import type { Moment } from "../evidence/journal.ts";
import { getOrAdd } from "../get-or-add.ts";
import { perRun } from "../run/per-run.ts";
import { isClient } from "../run/run.ts";
import { type Box, shownBox } from "./box.ts";
import type { Claim } from "./claims.ts";
import { whyDropped } from "./dropped.ts";
import { triesIn } from "./lost.ts";
import { type Explanation, type Missing, namesOf } from "./missing.ts";
import { whyReplaced } from "./replaced.ts";

/** They are the same for all facts. */
const boxesOf = perRun((): Map<string, Box> => new Map());

/** Undefined if none of the nodes that lack the fact is known to have had it. */
export function whyInside(missing: Missing): Explanation | undefined {
  const { knowledge, fact, origin, request, arrivals, lacking, answers, shownAt, spreadOf } = missing;
  /** When a node came to know it. */
  const timeAt = (node: string): Moment => {
    const message = node === origin ? request : arrivals.get(node);
    return message === undefined || (!spreadOf(fact).isSure && node !== origin)
      ? Number.POSITIVE_INFINITY
      : knowledge.journal.arrived(message);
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
  const [first, shown] = [knowledge.firstHeardBy(node).get(fact)?.message, shownAt(node)];
  // Who shows only what comes back from others had to tell it them, and may have done so in vain.
  const isPassedOn = dropped?.claims.some(({ kind }) => kind === "replaced") ?? shown === undefined;
  if (isPassedOn && node === origin && triesIn(missing, fact).length > 0) return undefined;
  if (dropped !== undefined) return { link, ...dropped };
  const messages = first === undefined ? [] : [first.id];
  const from = first === undefined || isClient(first.src) ? null : first.src;
  const claim: Claim =
    shown === undefined
      ? { kind: "not shown", node, from, ...namesOf(fact), messages }
      : { kind: "shown before", node, ...namesOf(fact), at: shown };
  const { journal } = knowledge;
  const isAhead = (one: SendEvent) =>
    one.id > (first?.id ?? 0) && journal.arrived(one) < timeAt(node) && knowledge.isTelling(one);
  const ahead = from === null || shown !== undefined ? undefined : journal.between(from, node).find(isAhead);
  if (from !== null && ahead !== undefined) {
    const order: Claim = { kind: "overtaken on its way", from, messages: [...messages, ahead.id] };
    return { link, claims: [claim, order], advice: "Does it drop what arrives out of order?" };
  }
  const advice =
    shown === undefined
      ? "Does it drop the value, leave it out of reads, or answer from an old copy?"
      : "Was it overwritten, or only left out of the answer?";
  return { link, claims: [claim], advice };
}
