/** Clojure's natural order, `compare`, by which Maelstrom sorts ids, elements and keys. */
import { type Datum, Float, isVector, Keyword } from "@gossip-glomers/trace";

/**
 * Returns a negative number, zero or a positive number, like a comparator. Returns null where Clojure throws
 * a ClassCastException, for example for a string and a number, or for two maps.
 *
 * Null comes first. Strings compare by UTF-16 units as in Java, so "n10" is before "n9". Vectors compare by
 * length first, so [9] is before [0 0].
 */
export function compareData(left: Datum, right: Datum): number | null {
  if (left === null || right === null) return Number(left !== null) - Number(right !== null);
  const leftNumber = numericValue(left);
  const rightNumber = numericValue(right);
  if (leftNumber !== null && rightNumber !== null) return comparePrimitives(leftNumber, rightNumber);
  if (typeof left === "string" && typeof right === "string") return comparePrimitives(left, right);
  if (typeof left === "boolean" && typeof right === "boolean") return Number(left) - Number(right);
  if (left instanceof Keyword && right instanceof Keyword) return comparePrimitives(left.name, right.name);
  if (isVector(left) && isVector(right)) return compareVectors(left, right);
  return null;
}

function compareVectors(left: readonly Datum[], right: readonly Datum[]): number | null {
  if (left.length !== right.length) return left.length - right.length;
  for (const [position, item] of left.entries()) {
    const result = compareData(item, right[position] ?? null);
    if (result !== 0) return result;
  }
  return 0;
}

function numericValue(datum: Datum): number | bigint | null {
  if (typeof datum === "number" || typeof datum === "bigint") return datum;
  return datum instanceof Float ? datum.value : null;
}

/** JavaScript compares a number with a bigint exactly, without rounding either. */
function comparePrimitives<T extends number | bigint | string>(left: T, right: T): number {
  if (left < right) return -1;
  return left > right ? 1 : 0;
}
