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
  const encodedText = text.replace(ESCAPE_OR_PERCENT, percentEncode);
  if (reviver !== undefined) {
    return JSON.parse(encodedText, (key, value) => reviver(decodeURIComponent(key), percentDecode(value)));
  }
  // Use a queue, because a reviver would overflow the stack on deeply nested text.
  const root: { value: Value } = { value: JSON.parse(encodedText) };
  const holders: object[] = [root];
  for (const holder of holders) {
    for (const [key, encoded] of Object.entries(holder)) {
      const value = percentDecode(encoded);
      Reflect.set(holder, key, value);
      if (typeof value === "object" && value !== null) holders.push(value);
    }
  }
  return root.value;
}

/** Rewrites an escape sequence or a percent sign without a backslash. */
function percentEncode(sequence: string): string {
  const character: string = JSON.parse(`"${sequence}"`);
  // Encode only what cannot appear literally, so that two spellings of one key stay equal.
  const needsEncoding = character < " " || '"\\%'.includes(character);
  return needsEncoding ? encodeURIComponent(character) : character;
}

/** Decodes a string, or an object's keys but not its values. */
function percentDecode(value: unknown): unknown {
  if (typeof value === "string") return decodeURIComponent(value);
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [decodeURIComponent(key), item]));
}
