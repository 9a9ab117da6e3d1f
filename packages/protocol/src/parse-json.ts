/**
 * Works around a bug in V8's `JSON.parse`, which Node 26.10 has: https://github.com/nodejs/node/issues/63785.
 *
 * V8 compares a key's raw text with the keys of earlier objects, before it decodes the escapes. So after
 * `{"\\":1}`, it reads `{"\n":1}` as `{"\\":1}`. Only keys with escapes are affected.
 */

/** Matches from a key's last escape to its colon. A false positive only costs time. */
const ESCAPED_KEY = /\\.[^"\\]*"\s*:/;

const ESCAPE_OR_PERCENT = /\\u.{4}|\\.|%/g;

type Reviver = (key: string, value: unknown) => unknown;

/**
 * Like `JSON.parse`, but always decodes keys correctly. Use it for text that contains a user's data.
 * It does not check the type `Value`.
 */
export function parseJson<Value = unknown>(text: string, reviver?: Reviver): Value {
  if (!text.includes("\\") || !ESCAPED_KEY.test(text)) return JSON.parse(text, reviver);
  // Check the syntax of the original text, so that an error quotes it.
  JSON.parse(text);
  return JSON.parse(text.replace(ESCAPE_OR_PERCENT, percentEncode), (key, encoded) => {
    const value = percentDecode(encoded);
    return reviver === undefined ? value : reviver(decodeURIComponent(key), value);
  });
}

/** Rewrites an escape sequence or a percent sign without a backslash. */
function percentEncode(sequence: string): string {
  const character: string = JSON.parse(`"${sequence}"`);
  // Encode only ASCII, because `encodeURIComponent` rejects half of a surrogate pair.
  return character < "\x80" ? encodeURIComponent(character) : character;
}

/** Decodes a string, or the keys of an object whose values are already decoded. */
function percentDecode(value: unknown): unknown {
  if (typeof value === "string") return decodeURIComponent(value);
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [decodeURIComponent(key), item]));
}
