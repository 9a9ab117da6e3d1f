/**
 * Checks the numbers beyond ±(2⁵³ − 1), where doubles skip integers. 9007199254740993 parses as
 * 9007199254740992, so a node that stored it would acknowledge one value and return another.
 */

import { escapePointerToken } from "../json-pointer.ts";
import type { Violation } from "../violation.ts";

/** @param readJson - returns the text from which the body was parsed */
export type NumberCheck = (body: unknown, readJson?: () => string) => Violation | null;

/**
 * Matches a number or an opening quote. `findEndOfString` then skips the string, because matching a whole
 * string with many escapes could overflow the regex engine's stack.
 */
const TOKEN = /"|-?\d[\d.eE+-]*/g;

/** Finds a number that is too large for exact arithmetic. */
export function findUnsafeInteger(body: unknown): Violation | null {
  const path = locateNumber(body, isUnsafe);
  if (path === null) return null;
  return { path, message: `must be within ±${Number.MAX_SAFE_INTEGER}, or it would be rounded` };
}

/**
 * Finds a large number that lost precision in parsing. Serializing it would not reproduce the sender's
 * digits.
 */
export function findRoundedNumber(body: unknown, readJson?: () => string): Violation | null {
  if (locateNumber(body, isUnsafe) === null) return null;
  const rounded = readJson === undefined ? null : collectRoundedNumbers(readJson());
  const path = locateNumber(body, (value) => rounded?.has(value) ?? mayBeRoundedInteger(value));
  return path === null ? null : { path, message: "would be rounded; send it as a string" };
}

function isUnsafe(value: number): boolean {
  return Math.abs(value) > Number.MAX_SAFE_INTEGER;
}

/**
 * Guesses whether a number was rounded, when the sender's text is unavailable. A number that JavaScript
 * prints with an exponent is assumed to be a float.
 */
function mayBeRoundedInteger(value: number): boolean {
  return isUnsafe(value) && !String(value).includes("e");
}

/**
 * Collects the large numbers that parsing has rounded. It scans the text, because `JSON.parse` exposes a
 * number's source only from Node 21 on.
 */
function collectRoundedNumbers(json: string): ReadonlySet<number> {
  const rounded = new Set<number>();
  const tokens = new RegExp(TOKEN);
  for (let token = tokens.exec(json); token !== null; token = tokens.exec(json)) {
    const [literal] = token;
    if (literal === '"') {
      tokens.lastIndex = findEndOfString(json, tokens.lastIndex);
      continue;
    }
    const value = Number(literal);
    if (!isUnsafe(value)) continue;
    if (readSignificantDigits(literal) !== readSignificantDigits(String(value))) rounded.add(value);
  }
  return rounded;
}

/** Finds the next unescaped quotation mark, searching from `start`, and returns the index after it. */
function findEndOfString(json: string, start: number): number {
  for (let quote = json.indexOf('"', start); quote !== -1; quote = json.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (json[quote - backslashes - 1] === "\\") backslashes++;
    if (backslashes % 2 === 0) return quote + 1;
  }
  return json.length;
}

function readSignificantDigits(literal: string): string | undefined {
  return /[1-9](\d*[1-9])?/.exec(literal.replace(".", ""))?.[0];
}

/**
 * Returns a JSON Pointer to the first matching number. The recursion is bounded, because the node has already
 * checked the request's depth.
 */
function locateNumber(value: unknown, matches: (value: number) => boolean): string | null {
  if (typeof value === "number") return matches(value) ? "" : null;
  if (typeof value !== "object" || value === null) return null;
  for (const [key, child] of Object.entries(value)) {
    const path = locateNumber(child, matches);
    if (path !== null) return `/${escapePointerToken(key)}${path}`;
  }
  return null;
}
