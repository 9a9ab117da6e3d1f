/** Converts the text of a literal to its value. The reader handles the most frequent literals by itself. */
import { type Datum, EdnSymbol, Float } from "../datum.ts";
import { excerpt } from "../text.ts";

/** A literal is malformed. The reader adds its position. */
export class LiteralError extends Error {}

const EDN_CONSTANTS: ReadonlyMap<string, Datum> = new Map<string, Datum>([
  ["nil", null],
  ["true", true],
  ["false", false],
  ["##NaN", Number.NaN],
  ["##Inf", Number.POSITIVE_INFINITY],
  ["##-Inf", Number.NEGATIVE_INFINITY],
]);

/** NaN and the infinities are not JSON, but Python writes them. */
const JSON_CONSTANTS: ReadonlyMap<string, Datum> = new Map<string, Datum>([
  ...EDN_CONSTANTS,
  ["null", null],
  ["NaN", Number.NaN],
  ["Infinity", Number.POSITIVE_INFINITY],
  ["-Infinity", Number.NEGATIVE_INFINITY],
]);

/** Parses a number, a constant or a symbol. */
export function parseAtom(token: string, isJson: boolean): Datum {
  const constant = (isJson ? JSON_CONSTANTS : EDN_CONSTANTS).get(token);
  if (constant !== undefined) return constant;
  if (/^(?:[-+]?\d|##)/.test(token)) {
    const number = parseNumber(token);
    // JSON has one kind of number. An exporter may write 7.0 in one field and 7 in another.
    return isJson && number instanceof Float && Number.isSafeInteger(number.value) ? number.value : number;
  }
  if (isJson) throw new LiteralError(`${excerpt(token)} is not valid JSON`);
  return new EdnSymbol(token);
}

const INTEGER = /^[-+]?\d+N?$/;
/**
 * EDN has no hexadecimal numbers, but Clojure prints them in Java objects:
 * `#object[java.lang.Object 0x1f "…"]`.
 */
const HEXADECIMAL = /^0[xX][0-9a-fA-F]+$/;
const FLOAT = /^[-+]?\d+(\.\d*)?([eE][-+]?\d+)?M?$/;
const RATIO = /^([-+]?\d+)\/(\d+)$/;

function parseNumber(token: string): Datum {
  if (INTEGER.test(token)) {
    const digits = token.endsWith("N") ? token.slice(0, -1) : token;
    const value = Number(digits);
    return Number.isSafeInteger(value) ? value : BigInt(digits);
  }
  if (HEXADECIMAL.test(token)) return assertInRange(Number(token), token);
  if (FLOAT.test(token)) {
    const value = assertInRange(Number.parseFloat(token), token);
    return Number.isInteger(value) ? new Float(value) : value;
  }
  const [, numerator, denominator] = RATIO.exec(token) ?? [];
  if (denominator !== undefined && Number(denominator) !== 0) {
    return assertInRange(Number(numerator) / Number(denominator), token);
  }
  throw new LiteralError(`${excerpt(token)} is not a valid number`);
}

function assertInRange(value: number, token: string): number {
  if (Number.isFinite(value)) return value;
  throw new LiteralError(`${excerpt(token)} is too large a number`);
}

const NAMED_CHARACTERS: ReadonlyMap<string, string> = new Map([
  ["newline", "\n"],
  ["return", "\r"],
  ["space", " "],
  ["tab", "\t"],
  ["backspace", "\b"],
  ["formfeed", "\f"],
]);

/** Parses what follows the backslash of a character literal, such as `\a`, `\newline` or `\u00e9`. */
export function parseCharacter(name: string): string {
  const named = NAMED_CHARACTERS.get(name);
  if (named !== undefined) return named;
  if (/^u[0-9a-fA-F]{4}$/.test(name)) return String.fromCharCode(Number.parseInt(name.slice(1), 16));
  if ([...name].length !== 1) throw new LiteralError(`\\${excerpt(name)} is not a valid character`);
  return name;
}

/**
 * Decodes the escape sequences in a string literal. Accepts JSON's escapes, which are EDN's escapes plus
 * `\/`.
 */
export function unescapeString(text: string): string {
  return text.replace(/\\(?:u[0-9a-fA-F]{4}|.)/gs, (sequence) => {
    if (/^\\(?:u.|["\\/bfnrt])/.test(sequence)) return JSON.parse(`"${sequence}"`);
    throw new LiteralError(`this string has the unknown escape ${excerpt(sequence)}`);
  });
}
