/**
 * Counts the items whose key is less than `bound`, by binary search. The items must be sorted by that key.
 */
export function countBefore<T>(items: readonly T[], keyOf: (item: T) => number, bound: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const item = items[middle];
    if (item !== undefined && keyOf(item) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
