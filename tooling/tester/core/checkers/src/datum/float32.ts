/** Maelstrom reports fractions as Clojure's `(float (/ a b))`, which has 32 bits. */
import { type Datum, Float } from "@gossip-glomers/trace";

/** Nine significant digits distinguish any two 32-bit floats. */
const MAX_DIGITS = 9;

export function float32Ratio(numerator: number, denominator: number): number {
  return Math.fround(numerator / denominator);
}

/**
 * Returns a datum that prints like Java's `float`, with the fewest digits that identify it. For example,
 * 377/185 prints as 2.0378377, although the same bits as a double are 2.037837743759155.
 */
export function float32Datum(value: number): Datum {
  const float = Math.fround(value);
  let digits = 1;
  while (digits < MAX_DIGITS && Math.fround(Number(float.toPrecision(digits))) !== float) digits++;
  const shortest = Number(float.toPrecision(digits));
  return Number.isInteger(shortest) ? new Float(shortest) : shortest;
}
