/**
 * Decides whether an overlap (see `overlaps.ts`) can explain a failure. Most overlaps are harmless, and a
 * report must not blame correct code.
 *
 * We first classify the overlap by its `Shape`. Then the rules for the kind of failure apply: a missing
 * value, a wrong total, or any other wrong reply. The rules are heuristics, and give one of three results:
 *
 * - null: the overlap is harmless, or unrelated to the failure.
 * - a judgement without a culprit: the listing may show the overlap, but blames no line.
 * - a judgement with a culprit: the recording shows the harm, and the listing blames that line.
 *
 * Below, the *waiter* is the execution that waited and resumed, and the *intruder* is the one that ran
 * meanwhile.
 */
import { contains, isObject, isWrite } from "../accesses.ts";
import { type Access, type Draft, type DraftLine, listCallers, type RunRecords } from "../drafts.ts";
import { findEffect, holdsValue, isNoOpWrite } from "../printed-values.ts";
import {
  copiesReply,
  findStoreOfResult,
  isCondition,
  isInReply,
  isRelative,
  isUnchanged,
  listExchanged,
  listLinesUntilWait,
  skipAccessors,
  skipsCode,
} from "./data-flow.ts";
import { listWaitingLines, type Overlap } from "./overlaps.ts";
import type { Relevance } from "./relevance.ts";

/**
 * The ways in which the waiter can misuse state after it resumes, with the strongest evidence of a bug first:
 *
 * - `overwrite`: it replaced the intruder's change without looking at it
 * - `repeat`: it made the same change as the intruder, because both had read the old state
 * - `reread`: it used the changed state as if that were what it had seen or stored before
 * - `extend`: it made a different change, based on the old state
 * - `expose`: it finished an update that the intruder had seen half done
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
  if (shape === null) return null;
  const harmfulAccess = shape === "expose" ? overlap.other : overlap.later;
  if (harmfulAccess.order > relevance.end) return null;
  if (relevance.missingValue !== undefined) return judgeMissingValue(shape, overlap, relevance, run);
  if (relevance.isAboutTotal) return judgeTotal(shape, overlap, relevance, run);
  return judgeReply(shape, overlap, relevance, run);
}

/** Returns a judgement that blames no line if `isLinked`, and otherwise null. */
function suspectIf(isLinked: boolean, shape: Shape): Judgement | null {
  return isLinked ? { shape, culprit: undefined } : null;
}

function findShape(overlap: Overlap, run: RunRecords): Shape | null {
  if (!isWrite(overlap.other)) return overlap.earlier === undefined ? null : "expose";
  if (!isWrite(overlap.later)) return isReread(overlap) ? "reread" : null;
  return findShapeOfWrites(overlap, run);
}

/** Whether the waiter used the changed state as data. Testing it again, or updating it, is correct. */
function isReread({ earlier, other, later, checks }: Overlap): boolean {
  if (earlier === undefined || isUnchanged(other.line)) return false;
  const isUpdate = later.line.accesses?.some((access) => isWrite(access) && contains(access, later));
  return !isCondition(later.line) && !isUpdate && !checks.some(isWrite);
}

/** Classifies an overlap in which both executions wrote. */
function findShapeOfWrites({ earlier, other, later, checks }: Overlap, run: RunRecords): Shape | null {
  if (earlier !== undefined && findEffect(later.line, run) === "erases") return "overwrite";
  // A waiter that looked at the state again before its write has taken the change into account.
  if (checks.some(({ line }) => line !== later.line)) return null;

  const isBlindWrite = later.kind !== "change" && checks.length === 0 && contains(later, other);
  if (isBlindWrite && !isUnchanged(later.line)) {
    // Two plain assignments, with no earlier access, are only a case of last write wins.
    return earlier !== undefined || isRelative(other) ? "overwrite" : null;
  }
  const hasStaleRead = earlier !== undefined && !isWrite(earlier) && !isUnchanged(other.line);
  if (!hasStaleRead) return null;
  if (later.kind === "assign" && copiesReply(later, run)) return null;
  return later.line.statement === other.line.statement ? "repeat" : "extend";
}

/** Judges an overlap when a read lacks a value. One of the two executions must have held that value. */
function judgeMissingValue(
  shape: Shape,
  overlap: Overlap,
  relevance: Relevance,
  run: RunRecords,
): Judgement | null {
  const { stored, other, later } = overlap;
  const value = relevance.missingValue ?? "";
  const waiter = later.line.draft;
  const intruder = other.line.draft;

  // The waiter had the value. The intruder replaced the collection, or took the slot, that was meant for it.
  if (acceptsValue(waiter, relevance) && isWrite(other) && !relevance.wasGiven(intruder)) {
    const isReplaced = other.kind === "assign" && !isRelative(other) && shape !== "overwrite";
    return suspectIf(isReplaced || shape === "repeat", shape);
  }

  // Otherwise the intruder must have had the value, and the waiter must have lost it.
  const waiterErases = isWrite(later) && findEffect(later.line, run) === "erases";
  const intruderStores = relevance.wasGiven(intruder) && storesValue(other, value, run);
  if (!waiterErases && !intruderStores && !acceptsValue(intruder, relevance)) return null;
  // Code may drop a value that it has sent, or that a peer's reply has confirmed.
  const exchanged = listExchanged(overlap, run);
  if (exchanged.some((id) => relevance.mentions(id))) return null;
  switch (shape) {
    case "overwrite": {
      const keepsValue = later.line.values.some(({ text }) => holdsValue(text, value));
      if (keepsValue) return null;
      // Do not blame a helper such as `pop`, which checks the state and removes an entry for its caller.
      const isHelper = overlap.checks.length > 0 && later.line.call !== listWaitingLines(overlap)[0]?.call;
      const isProven = (waiterErases || intruderStores) && !isHelper;
      return { shape, culprit: isProven ? later.line : undefined };
    }
    case "reread": {
      // In `acked = log.length` after a reply, the length includes a value that the request did not contain.
      const store = findStoreOfResult(later);
      if (store === undefined) return null;
      return { shape, culprit: exchanged.length > 0 ? store : undefined };
    }
    case "expose": {
      // The intruder saw a flag such as `isFlushing`, and skipped its own work.
      const hasSetFlag = stored !== undefined && !isRelative(stored);
      const hasGivenUp = [other.line, ...listCallers(other.line)].some(skipsCode);
      return suspectIf(hasSetFlag && hasGivenUp, shape);
    }
    default:
      return null;
  }
}

/** Whether the execution received the missing value from a client, or in a message that the report cites. */
function acceptsValue(draft: Draft, relevance: Relevance): boolean {
  return relevance.wasGiven(draft) && (relevance.isForClient(draft) || relevance.isCited(draft));
}

/** Whether an access uses the value as its key, or adds the value to a collection. */
function storesValue({ line, path }: Access, value: string, run: RunRecords): boolean {
  if (path.at(-1)?.endsWith(`.${value}`)) return true;
  return findEffect(line, run) === "keeps" && !holdsValue(line.before?.text ?? "", value);
}

/** Judges an overlap when a counter's total is wrong, because an add was lost or counted twice. */
function judgeTotal(shape: Shape, overlap: Overlap, relevance: Relevance, run: RunRecords): Judgement | null {
  const { earlier, other, later } = overlap;
  // An add of 0 leaves the total correct, even if it is dropped or counted twice.
  if (relevance.addsZero(other.line.draft)) return null;
  const intruderAdds = relevance.isAdd(other.line.draft);
  switch (shape) {
    case "overwrite": {
      if (intruderAdds && isRelative(other)) {
        // The waiter overwrote an increment. That matters only if the state can reach the wrong reply.
        const reachesReply =
          relevance.feedsReply(later.line) ||
          listExchanged(overlap, run).some((id) => relevance.mayFeedReply(id));
        if (!reachesReply) return null;
        return { shape, culprit: earlier === undefined ? undefined : later.line };
      }
      const affectsTotal =
        intruderAdds || listLinesUntilWait(later).some((line) => relevance.feedsReply(line));
      return suspectIf(affectsTotal && !copiesReply(later, run), shape);
    }
    case "repeat": {
      // Both executions found the same key absent, and the second one went on to count it again.
      const countsAgain = listLinesUntilWait(later).some(
        (line) => line !== later.line && relevance.feedsReply(line) && line.accesses?.some(isRelative),
      );
      const isDuplicate = isNoOpWrite(later.line) && !isObject(later.path.at(-1) ?? "") && countsAgain;
      return { shape, culprit: isDuplicate ? later.line : undefined };
    }
    case "reread":
      // The failing read itself may correctly see a concurrent add.
      return suspectIf(intruderAdds && !relevance.isFailing(later.line.draft), shape);
    case "expose":
      return suspectIf(intruderAdds && skipsCode(other.line), shape);
    default:
      return null;
  }
}

/** The links between an overlap and a wrong reply. */
interface ReplyLinks {
  /** Whether the report cites the waiter's request, and that request contains the failing key. */
  readonly isWaiterInvolved: boolean;
  /** The same for the intruder. */
  readonly isIntruderInvolved: boolean;
  readonly areBothInvolved: boolean;
  /** Whether either execution handled the failing request. */
  readonly hasEitherFailed: boolean;
  /** Whether the waiter ran on the failing node, and wrote state from which the wrong reply was built. */
  readonly feedsReply: boolean;
}

/** Judges an overlap for any other wrong reply, such as a stale read or a duplicate offset. */
function judgeReply(shape: Shape, overlap: Overlap, relevance: Relevance, run: RunRecords): Judgement | null {
  const { earlier, other, later } = overlap;
  const links = findReplyLinks(overlap, relevance);
  const { isWaiterInvolved, isIntruderInvolved, areBothInvolved, hasEitherFailed, feedsReply } = links;
  switch (shape) {
    case "overwrite":
    case "repeat": {
      const reachesReply = feedsReply && (isWaiterInvolved || isIntruderInvolved);
      if (!hasEitherFailed && !areBothInvolved && !reachesReply) return null;
      const hasStaleRead = earlier !== undefined && !isWrite(earlier) && !relevance.hasOtherKey(later);
      const losesUpdate = shape === "overwrite" && isRelative(other) && isIntruderInvolved && feedsReply;
      const isRaceOfCitedRequests = areBothInvolved && hasEitherFailed && !copiesReply(later, run);
      const isProven = hasStaleRead && (losesUpdate || isRaceOfCitedRequests);
      return { shape, culprit: isProven ? later.line : undefined };
    }
    case "reread": {
      const isAboutFailure = isWaiterInvolved && !relevance.hasOtherKey(later);
      if (isAboutFailure && mistakesWriteForOwn(overlap, relevance, run)) {
        return { shape, culprit: skipAccessors(later.line) };
      }
      return suspectIf(relevance.isFailing(later.line.draft) || areBothInvolved, shape);
    }
    default: {
      const followsReset = isWaiterInvolved && feedsReply && isWrite(other) && !isRelative(other);
      return suspectIf(hasEitherFailed || areBothInvolved || followsReset, shape);
    }
  }
}

function findReplyLinks({ other, later }: Overlap, relevance: Relevance): ReplyLinks {
  const waiter = later.line.draft;
  const intruder = other.line.draft;
  const isWaiterInvolved = relevance.isCited(waiter) && relevance.wasGiven(waiter);
  const isIntruderInvolved = relevance.isCited(intruder) && relevance.wasGiven(intruder);
  return {
    isWaiterInvolved,
    isIntruderInvolved,
    areBothInvolved: isWaiterInvolved && isIntruderInvolved,
    hasEitherFailed: relevance.isFailing(waiter) || relevance.isFailing(intruder),
    feedsReply: relevance.feedsReply(later.line) && relevance.failingNodes.has(waiter.node),
  };
}

/** Whether the waiter stored something before its wait, and then read back the intruder's write instead. */
function mistakesWriteForOwn(
  { stored, other, later }: Overlap,
  relevance: Relevance,
  run: RunRecords,
): boolean {
  if (stored === undefined) return false;
  // Both ran the same statement, such as an append, and the waiter replied with the resulting state.
  if (stored.line.statement === other.line.statement && isInReply(later, run)) return true;
  // The intruder replaced the failing handler's write, which was more than a cached copy of a reply.
  return !isRelative(other) && relevance.isFailing(later.line.draft) && !copiesReply(stored, run);
}
