/** Prints EDN: on one line like Clojure's `pr`, or in the layout of Maelstrom's results.edn. */
import {
  type Datum,
  type DatumRecord,
  EdnList,
  EdnSymbol,
  Float,
  isRecord,
  isVector,
  Keyword,
  Tagged,
} from "../datum.ts";

/** The range of Java's `long`. Clojure prints integers outside it with the suffix N. */
const LONG_MIN = -(2n ** 63n);
const LONG_MAX = 2n ** 63n - 1n;

/** Prints a datum on one line, with map keys in insertion order. */
export function printEdn(datum: Datum): string {
  if (datum === null) return "nil";
  if (typeof datum === "string") return printString(datum);
  if (typeof datum === "number") return printNumber(datum);
  if (typeof datum === "bigint") return datum < LONG_MIN || datum > LONG_MAX ? `${datum}N` : String(datum);
  if (typeof datum === "boolean") return String(datum);
  if (isVector(datum)) return `[${printItems(datum)}]`;
  if (datum instanceof Keyword) return `:${datum.name}`;
  if (datum instanceof EdnSymbol) return datum.name;
  if (datum instanceof Float) return printDouble(datum.value);
  if (datum instanceof EdnList) return `(${printItems(datum.items)})`;
  if (datum instanceof Set) return `#{${printItems([...datum])}}`;
  if (datum instanceof Tagged) return `${printTag(datum)}${printEdn(datum.value)}`;
  if (isRecord(datum)) return printRecord(datum);
  let entries = "";
  for (const [key, value] of listEntries(datum))
    entries += `${entries === "" ? "" : ", "}${key} ${printEdn(value)}`;
  return `{${entries}}`;
}

/**
 * A fast path for records that avoids the temporary arrays of `listEntries`. Speed matters, because every
 * line of history.edn is a record.
 */
function printRecord(record: DatumRecord): string {
  let text = "";
  let prefix = ":";
  for (const name of Object.keys(record)) {
    const value = record[name];
    if (value === undefined) continue;
    text += `${prefix}${name} ${printEdn(value)}`;
    prefix = ", :";
  }
  return `{${text}}`;
}

/** Concatenation is faster than `join` for a list this short, such as a transaction. */
const MAX_SHORT_LIST_ITEMS = 8;

function printItems(items: readonly Datum[]): string {
  // A broadcast's history consists mostly of long lists of integers, which `join` prints several times as
  // fast.
  if (items.length > MAX_SHORT_LIST_ITEMS && items.every(Number.isSafeInteger)) return items.join(" ");
  let text = "";
  let separator = "";
  for (const item of items) {
    text += separator + printEdn(item);
    separator = " ";
  }
  return text;
}

function printString(text: string): string {
  const escaped = text.replace(/["\\\n\t\r\b\f]/g, (character) => JSON.stringify(character).slice(1, -1));
  return `"${escaped}"`;
}

/** From 10^21 on, JavaScript prints an exponent, which an EDN integer cannot have. */
function printNumber(value: number): string {
  return Number.isInteger(value) && Math.abs(value) < 1e21 ? String(value) : printDouble(value);
}

/**
 * Prints like Java's `Double.toString`: always with a fraction, and with an exponent outside [10^-3, 10^7).
 * JavaScript would write 0.0001 and 1e-7 where Java writes 1.0E-4 and 1.0E-7.
 */
function printDouble(value: number): string {
  if (Number.isNaN(value)) return "##NaN";
  if (!Number.isFinite(value)) return value > 0 ? "##Inf" : "##-Inf";
  const magnitude = Math.abs(value);
  if (magnitude === 0) return Object.is(value, -0) ? "-0.0" : "0.0";
  if (magnitude >= 1e-3 && magnitude < 1e7) return ensureFraction(String(value));
  const [mantissa = "", exponent = ""] = value.toExponential().split("e");
  return `${ensureFraction(mantissa)}E${Number(exponent)}`;
}

function ensureFraction(digits: string): string {
  return digits.includes(".") ? digits : `${digits}.0`;
}

/** A collection that would end beyond this column is broken into lines. */
const MARGIN_COLUMN = 70;

/**
 * Pretty-prints a datum exactly as Maelstrom does, because people grep results.edn and cut lines out of it.
 *
 * A collection that fits within the margin stays on one line. Otherwise each element gets its own line,
 * aligned with the first. Trailing commas and closing brackets do not count towards the width. A map's value
 * always starts on its key's line.
 *
 * @param column - the column in which the output starts
 */
export function prettyEdn(datum: Datum, column = 0): string {
  const line = printEdn(datum);
  if (column + line.length <= MARGIN_COLUMN) return line;
  if (datum instanceof Tagged) {
    const tag = printTag(datum);
    return `${tag}${prettyEdn(datum.value, column + tag.length)}`;
  }
  if (isVector(datum)) return printItemPerLine("[", datum, "]", column);
  if (datum instanceof EdnList) return printItemPerLine("(", datum.items, ")", column);
  if (datum instanceof Set) return printItemPerLine("#{", datum, "}", column);

  const keyColumn = column + "{".length;
  const entries = listEntries(datum).map(
    ([key, value]) => `${key} ${prettyEdn(value, keyColumn + key.length + 1)}`,
  );
  // Scalars and empty maps cannot be broken.
  if (entries.length === 0) return line;
  return `{${entries.join(`,\n${" ".repeat(keyColumn)}`)}}`;
}

function printItemPerLine(open: string, items: Iterable<Datum>, close: string, column: number): string {
  const indent = column + open.length;
  const lines = Array.from(items, (item) => prettyEdn(item, indent));
  return `${open}${lines.join(`\n${" ".repeat(indent)}`)}${close}`;
}

type PrintedEntry = readonly [printedKey: string, value: Datum];

/** Returns the entries of a map or record, and none for any other datum. */
function listEntries(datum: Datum): readonly PrintedEntry[] {
  if (datum instanceof Map) return [...datum].map(([key, value]) => [printEdn(key), value]);
  if (!isRecord(datum)) return [];
  const entries: PrintedEntry[] = [];
  for (const name of Object.keys(datum)) {
    const value = datum[name];
    if (value !== undefined) entries.push([`:${name}`, value]);
  }
  return entries;
}

/**
 * Prints `#tag`, followed by a space unless the value starts with a bracket. A set needs the space, because
 * `#a#{}` would read as the tag `a#` on a map.
 */
function printTag({ tag, value }: Tagged): string {
  const isBracketed = isVector(value) || value instanceof EdnList || value instanceof Map || isRecord(value);
  return isBracketed ? `#${tag}` : `#${tag} `;
}
