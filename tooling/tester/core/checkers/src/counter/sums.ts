/**
 * Computes a counter's possible totals when some adds may or may not have taken effect.
 *
 * This is the subset sum problem, which is NP-complete. The lowest and highest sums are always known, so a
 * total outside them is rejected without a search. The sums between them are enumerated as ranges, up to a
 * limit.
 */
import type { Validity } from "../verdict.ts";
import { addOptionalDelta, type IntegerRange, includes } from "./ranges.ts";

export interface Sums extends IntegerRange {
  /**
   * The sums that we know are possible. If `isComplete` is false, the list may omit some possible sums
   * between `lowest` and `highest`.
   */
  readonly ranges: readonly IntegerRange[];
  readonly isComplete: boolean;
}

export function startSums(total: number): Sums {
  return { lowest: total, highest: total, ranges: [{ lowest: total, highest: total }], isComplete: true };
}

export function addToSums(sums: Sums, optionalDelta: number, maxRanges: number): Sums {
  const lowest = sums.lowest + Math.min(optionalDelta, 0);
  const highest = sums.highest + Math.max(optionalDelta, 0);
  if (sums.isComplete) {
    const ranges = addOptionalDelta(sums.ranges, optionalDelta);
    if (ranges.length <= maxRanges) return { lowest, highest, ranges, isComplete: true };
  }
  return { lowest, highest, ranges: sums.ranges, isComplete: false };
}

export function isPossibleSum(
  { lowest, highest, ranges, isComplete }: Sums,
  total: number | bigint,
): Validity {
  if (total < lowest || total > highest) return false;
  if (total === lowest || total === highest || includes(ranges, total)) return true;
  return isComplete ? false : "unknown";
}
