/** Prints values briefly, for the `:msg` of a Knossos result and for explanations. */
import { type Datum, isVector, printEdn } from "@gossip-glomers/trace";

const MAX_VALUE_CHARS = 30;
const MAX_ELEMENT_CHARS = 12;
const MAX_ELEMENTS = 3;

/** Prints a value as EDN, truncated to `maxChars`. */
export function abbreviate(datum: Datum, maxChars = 80): string {
  const text = printEdn(datum);
  return text.length <= maxChars ? text : `${text.slice(0, maxChars - 1)}…`;
}

/**
 * Prints a value for use in a sentence: `5`, `[1,2]`, `[…,7,8,9]`, or "nothing" for null and the empty list.
 */
export function formatValue(value: Datum): string {
  if (value === null) return "nothing";
  if (!isVector(value)) return abbreviate(value, MAX_VALUE_CHARS);
  if (value.length === 0) return "nothing";
  const elements = value.slice(-MAX_ELEMENTS).map((element) => abbreviate(element, MAX_ELEMENT_CHARS));
  if (value.length > MAX_ELEMENTS) elements.unshift("…");
  return `[${elements.join()}]`;
}
