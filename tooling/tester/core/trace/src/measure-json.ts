/**
 * Computes a value's JSON size without serializing it. For a typical message, this is three times as fast.
 */
import { type ExactJson, isExactList, isExactRecord, printExactJson } from "./exact-json.ts";

/** Returns the size of a text. It must count each ASCII character as 1. */
type MeasureText = (text: string) => number;

const CHAR_CODE = { space: 0x20, quote: 0x22, backslash: 0x5c, tilde: 0x7e } as const;

/** Returns the same as `measureText(printExactJson(value))`. By default, that is the text's length. */
export function measureJson(value: ExactJson, measureText: MeasureText = getLength): number {
  if (typeof value === "string") return measureString(value, measureText);
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= 0) return countDigits(value);
  if (value === null) return "null".length;
  if (isExactList(value)) {
    let size = 0;
    for (const item of value) size += measureJson(item ?? null, measureText);
    return size + countBracketsAndCommas(value.length);
  }
  if (!isExactRecord(value)) return printExactJson(value).length;
  let size = 0;
  let fieldCount = 0;
  for (const key of Object.keys(value)) {
    const item = value[key];
    if (item === undefined) continue;
    size += measureString(key, measureText) + ":".length + measureJson(item, measureText);
    fieldCount += 1;
  }
  return size + countBracketsAndCommas(fieldCount);
}

function getLength(text: string): number {
  return text.length;
}

function countBracketsAndCommas(itemCount: number): number {
  return "[]".length + Math.max(0, itemCount - 1);
}

function countDigits(integer: number): number {
  let digits = 1;
  for (let power = 10; power <= integer; power *= 10) digits += 1;
  return digits;
}

function measureString(text: string, measureText: MeasureText): number {
  for (let index = 0; index < text.length; index++) {
    if (!isUnescapedAscii(text.charCodeAt(index))) return measureText(JSON.stringify(text));
  }
  return text.length + '""'.length;
}

function isUnescapedAscii(code: number): boolean {
  const isPrintable = code >= CHAR_CODE.space && code <= CHAR_CODE.tilde;
  return isPrintable && code !== CHAR_CODE.quote && code !== CHAR_CODE.backslash;
}
