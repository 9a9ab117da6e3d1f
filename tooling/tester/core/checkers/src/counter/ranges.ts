/**
 * Sets of integers as sorted, disjoint, non-adjacent closed ranges.
 *
 * Each indeterminate add either counted or did not, so n of them allow up to 2^n totals. With small deltas
 * those totals soon fill whole ranges: a thousand adds of 1 to 4 leave a single range.
 */

/** All integers from `lowest` to `highest`, inclusive. */
export interface IntegerRange {
  readonly lowest: number;
  readonly highest: number;
}

/** Returns the set A ∪ (A + delta). */
export function addOptionalDelta(ranges: readonly IntegerRange[], delta: number): readonly IntegerRange[] {
  if (delta === 0) return ranges;
  const shifted = ranges.map(({ lowest, highest }) => ({ lowest: lowest + delta, highest: highest + delta }));
  return coalesce([...ranges, ...shifted].sort((a, b) => a.lowest - b.lowest));
}

export function includes(ranges: readonly IntegerRange[], value: number | bigint): boolean {
  return ranges.some(({ lowest, highest }) => lowest <= value && value <= highest);
}

/** Merges overlapping and adjacent ranges. They must be sorted by their lower ends. */
function coalesce(sorted: readonly IntegerRange[]): IntegerRange[] {
  const merged: IntegerRange[] = [];
  for (const range of sorted) {
    const last = merged.at(-1);
    if (last === undefined || range.lowest > last.highest + 1) {
      merged.push(range);
    } else if (range.highest > last.highest) {
      merged[merged.length - 1] = { lowest: last.lowest, highest: range.highest };
    }
  }
  return merged;
}
