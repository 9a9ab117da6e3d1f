import { contains, isObject, isWrite } from "../accesses.ts";
import {
  type Access,
  type DraftLine,
  findEffect,
  holdsValue,
  isIdle,
  listCallers,
  type RunRecords,
} from "../drafts.ts";
import {
  copiesReply,
  findStoreOfResult,
  isCondition,
  isInReply,
  isRelative,
  isUnchanged,
  listExchanged,
  listRest,
  skipAccessors,
  skipsCode,
} from "./data-flow.ts";
import { listWaitingLines, type Overlap } from "./overlaps.ts";
import type { Relevance } from "./relevance.ts";

/**
 * What the resumed execution did, with the most telling first:
 *
 * - `overwrite`: it replaced the other's change without looking at it
 * - `repeat`: it made the same change as the other, because both had read the old state
 * - `reread`: it used the changed state as if that were what it had seen or stored before
 * - `extend`: it made a different change, based on the old state
 * - `expose`: it finished an update that the other had seen half done
 */
export const SHAPES = ["overwrite", "repeat", "reread", "extend", "expose"] as const;

type Shape = (typeof SHAPES)[number];

export interface Judgement {
  readonly shape: Shape;
  /** The line that went wrong. Undefined if the overlap is linked to the failure, but its harm is unproven. */
  readonly culprit: DraftLine | undefined;
}

/** Returns null if the overlap is harmless, or has nothing to do with the failure. */
export function judgeOverlap(overlap: Overlap, relevance: Relevance, run: RunRecords): Judgement | null {
  const shape = findShape(overlap, run);
  if (shape === null || (shape === "expose" ? overlap.other : overlap.later).order > relevance.end)
    return null;
  if (relevance.missingValue !== undefined) return judgeMissingValue(shape, overlap, relevance, run);
  return relevance.isAboutTotal
    ? judgeTotal(shape, overlap, relevance, run)
    : judgeReply(shape, overlap, relevance, run);
}

function findShape({ earlier, other, later, checks }: Overlap, run: RunRecords): Shape | null {
  if (!isWrite(other)) return earlier === undefined ? null : "expose";
  if (!isWrite(later)) {
    const isUpdate = later.line.accesses?.some((access) => isWrite(access) && contains(access, later));
    const isUse = !isCondition(later.line) && !isUpdate && !checks.some(isWrite);
    return earlier !== undefined && isUse && !isUnchanged(other.line) ? "reread" : null;
  }
  if (earlier !== undefined && findEffect(later.line, run) === "erases") return "overwrite";
  if (checks.some(({ line }) => line !== later.line)) return null;
  const isBlind = later.kind !== "change" && checks.length === 0 && contains(later, other);
  if (isBlind && !isUnchanged(later.line))
    return earlier !== undefined || isRelative(other) ? "overwrite" : null;
  if (earlier === undefined || isWrite(earlier) || isUnchanged(other.line)) return null;
  if (later.kind === "assign" && copiesReply(later, run)) return null;
  return later.line.statement === other.line.statement ? "repeat" : "extend";
}

function judgeMissingValue(
  shape: Shape,
  overlap: Overlap,
  relevance: Relevance,
  run: RunRecords,
): Judgement | null {
  const { stored, other, later } = overlap;
  const value = relevance.missingValue ?? "";
  const stores = ({ line, path }: Access): boolean =>
    relevance.wasGiven(line.draft) &&
    (path.at(-1)?.endsWith(`.${value}`) === true ||
      (findEffect(line, run) === "keeps" && !holdsValue(line.before?.text ?? "", value)));
  const isAccepting = ({ line: { draft } }: Access): boolean =>
    relevance.wasGiven(draft) && (relevance.isForClient(draft) || relevance.isCited(draft));

  // The waiting execution had the value, and the other took away the place that it had chosen for it.
  if (isAccepting(later) && isWrite(other) && !relevance.wasGiven(other.line.draft)) {
    const isReplaced = other.kind === "assign" && !isRelative(other) && shape !== "overwrite";
    return isReplaced || shape === "repeat" ? { shape, culprit: undefined } : null;
  }
  const erases = isWrite(later) && findEffect(later.line, run) === "erases";
  if (!erases && !stores(other) && !isAccepting(other)) return null;
  // Code may drop a value that it has sent, or that a peer's reply has confirmed.
  const exchanged = listExchanged(overlap, run);
  if (exchanged.some((id) => relevance.mentions(id))) return null;
  switch (shape) {
    case "overwrite": {
      const keeps = later.line.values.some(({ text }) => holdsValue(text, value));
      if (keeps) return null;
      // A helper that looks at the state and removes an entry, such as `pop`, only does as it is told.
      const isHelper = overlap.checks.length > 0 && later.line.call !== listWaitingLines(overlap)[0]?.call;
      return { shape, culprit: (erases || stores(other)) && !isHelper ? later.line : undefined };
    }
    case "reread": {
      const store = findStoreOfResult(later);
      return store === undefined ? null : { shape, culprit: exchanged.length > 0 ? store : undefined };
    }
    case "expose": {
      const hasSetFlag = stored !== undefined && !isRelative(stored);
      const hasGivenUp = [other.line, ...listCallers(other.line)].some(skipsCode);
      return hasSetFlag && hasGivenUp ? { shape, culprit: undefined } : null;
    }
    default:
      return null;
  }
}

function judgeTotal(shape: Shape, overlap: Overlap, relevance: Relevance, run: RunRecords): Judgement | null {
  const { earlier, other, later } = overlap;
  // An add of 0 leaves the total correct, even if it is dropped or counted twice.
  if (relevance.addsZero(other.line.draft)) return null;
  const isAdd = relevance.isAdd(other.line.draft);
  const counts = listRest(later).some((line) => relevance.feedsReply(line));
  switch (shape) {
    case "overwrite":
      if (isAdd && isRelative(other)) {
        const isCounted =
          relevance.feedsReply(later.line) ||
          listExchanged(overlap, run).some((id) => relevance.mayFeedReply(id));
        if (!isCounted) return null;
        return { shape, culprit: earlier === undefined ? undefined : later.line };
      }
      return (isAdd || counts) && !copiesReply(later, run) ? { shape, culprit: undefined } : null;
    case "repeat": {
      // Both executions found the same key absent, and the second one went on to count it again.
      const countsAgain = listRest(later).some(
        (line) => line !== later.line && relevance.feedsReply(line) && line.accesses?.some(isRelative),
      );
      const isDuplicate = isIdle(later.line) && !isObject(later.path.at(-1) ?? "") && countsAgain;
      return { shape, culprit: isDuplicate ? later.line : undefined };
    }
    case "reread":
      return isAdd && !relevance.isFailing(later.line.draft) ? { shape, culprit: undefined } : null;
    case "expose":
      return isAdd && skipsCode(other.line) ? { shape, culprit: undefined } : null;
    default:
      return null;
  }
}

function judgeReply(shape: Shape, overlap: Overlap, relevance: Relevance, run: RunRecords): Judgement | null {
  const { earlier, other, later } = overlap;
  const waiter = later.line.draft;
  const intruder = other.line.draft;
  const isInvolved = ({ line: { draft } }: Access): boolean =>
    relevance.isCited(draft) && relevance.wasGiven(draft);
  const areBothInvolved = isInvolved(later) && isInvolved(other);
  const hasFailed = relevance.isFailing(waiter) || relevance.isFailing(intruder);
  const feedsReply = relevance.feedsReply(later.line) && relevance.failingNodes.has(waiter.node);
  switch (shape) {
    case "overwrite":
    case "repeat": {
      if (!hasFailed && !areBothInvolved && !(feedsReply && (isInvolved(other) || isInvolved(later))))
        return null;
      const losesUpdate = shape === "overwrite" && isRelative(other) && isInvolved(other) && feedsReply;
      const isStale = earlier !== undefined && !isWrite(earlier) && !relevance.hasOtherKey(later);
      const isProven = isStale && (losesUpdate || (areBothInvolved && hasFailed && !copiesReply(later, run)));
      return { shape, culprit: isProven ? later.line : undefined };
    }
    case "reread": {
      const { stored } = overlap;
      const isRival = stored?.line.statement === other.line.statement && isInReply(later, run);
      const hasLostOwnWrite =
        stored !== undefined &&
        !isRelative(other) &&
        relevance.isFailing(waiter) &&
        !copiesReply(stored, run);
      const isProven = (isRival || hasLostOwnWrite) && isInvolved(later) && !relevance.hasOtherKey(later);
      if (isProven) return { shape, culprit: skipAccessors(later.line) };
      return relevance.isFailing(waiter) || areBothInvolved ? { shape, culprit: undefined } : null;
    }
    default: {
      const followsReset = isInvolved(later) && feedsReply && isWrite(other) && !isRelative(other);
      return hasFailed || areBothInvolved || followsReset ? { shape, culprit: undefined } : null;
    }
  }
}
