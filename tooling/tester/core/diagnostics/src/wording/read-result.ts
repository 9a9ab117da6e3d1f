/** Converts and formats read results for phrase params. */
import { formatValue } from "@gossip-glomers/checkers";
import { type Datum, isVector } from "@gossip-glomers/trace";

/** A register's value, or the elements of a list. Null if the key is missing, or the list is empty. */
export type ReadResult = string | readonly string[] | null;

export function toReadResult(value: Datum): ReadResult {
  if (isVector(value)) return value.length === 0 ? null : value.map(formatValue);
  return value === null ? null : formatValue(value);
}

/** Shows only the last `maxElements` of a list, because the newest elements are at the end. */
export function formatReadResult(result: ReadResult, maxElements = 3): string {
  if (result === null) return "nothing";
  if (typeof result === "string") return result;
  const ellipsis = result.length > maxElements ? "…," : "";
  return `[${ellipsis}${result.slice(-maxElements).join()}]`;
}
