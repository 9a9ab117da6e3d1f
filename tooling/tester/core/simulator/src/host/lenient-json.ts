/**
 * Parses a line of JSON as leniently as Maelstrom does, and explains common mistakes (MAELSTROM.md 4.1).
 */
import { type ExactJson, readExactJson } from "@gossip-glomers/trace";

export type ParseResult =
  | {
      readonly value: ExactJson;
      /** The text that follows the value on the same line, or null. */
      readonly trailing: string | null;
    }
  | { readonly reason: string };

export function parseLenientJson(line: string): ParseResult {
  if (line.trim() === "") return { reason: "the line is empty" };
  if (isTooDeep(line))
    return { reason: `its lists and objects are nested more than ${MAX_DEPTH} levels deep` };
  try {
    return { value: readExactJson(line), trailing: null };
  } catch (error) {
    const parserMessage = error instanceof Error ? error.message : String(error);
    const escaped = escapeControlCharacters(line);
    if (escaped !== line) return parseLenientJson(escaped);
    return parseFirstObject(line) ?? { reason: explainCommonMistake(line) ?? parserMessage };
  }
}

/**
 * Escapes raw control characters in strings, such as tabs. Maelstrom's parser accepts them (MAELSTROM.md 4.1).
 */
function escapeControlCharacters(line: string): string {
  if (!/\p{Cc}/u.test(line)) return line;
  let isInString = false;
  let isEscaped = false;
  const characters = Array.from(line, (character) => {
    if (character === '"' && !isEscaped) isInString = !isInString;
    isEscaped = character === "\\" && !isEscaped;
    return isInString && character < " " ? JSON.stringify(character).slice(1, -1) : character;
  });
  return characters.join("");
}

/**
 * Parses the first object of a line such as `{"src":…}{"src":…}`. Maelstrom reads it and ignores the rest.
 */
function parseFirstObject(line: string): ParseResult | null {
  const end = findEndOfObject(line);
  if (end === null) return null;
  try {
    return { value: readExactJson(line.slice(0, end)), trailing: line.slice(end).trim() };
  } catch {
    return null;
  }
}

/** Returns the index after the brace that closes the line's opening brace, or null. */
function findEndOfObject(line: string): number | null {
  if (!line.trimStart().startsWith("{")) return null;
  for (const [end, depth] of scanBrackets(line)) if (depth === 0) return end;
  return null;
}

/**
 * Matches the nesting limit of Jackson 2.15 and later, the JVM's usual JSON parser. No challenge needs even
 * ten levels.
 */
export const MAX_DEPTH = 1000;

/**
 * Whether a line is nested too deeply. `JSON.parse` could read it, but later code would overflow the stack.
 */
export function isTooDeep(line: string): boolean {
  // Each level needs two brackets, so a line of ordinary length need not be scanned.
  if (line.length <= 2 * MAX_DEPTH) return false;
  for (const [, depth] of scanBrackets(line)) if (depth > MAX_DEPTH) return true;
  return false;
}

/**
 * For each bracket, yields the index and nesting depth just after it. Skips brackets inside strings. We scan
 * by hand, because a regular expression would overflow the stack on long strings.
 */
function* scanBrackets(line: string): Iterable<readonly [end: number, depth: number]> {
  let depth = 0;
  for (let index = 0; index < line.length; index++) {
    switch (line[index]) {
      case '"':
        index += 1;
        while (index < line.length && line[index] !== '"') index += line[index] === "\\" ? 2 : 1;
        break;
      case "[":
      case "{":
        yield [index + 1, ++depth];
        break;
      case "]":
      case "}":
        yield [index + 1, --depth];
        break;
    }
  }
}

/** Explains why a line is not JSON, if it shows a common mistake. */
function explainCommonMistake(line: string): string | null {
  // The first line of `json.dumps(message, indent=2)` or `JSON.stringify(message, null, 2)`.
  if (/^[{[]$/.test(line.trim())) return "it continues on the next line; print each message on a single line";
  // Python's `print(message)`.
  if (/^\s*\{\s*'/.test(line)) {
    return "its strings are in single quotes, as in a printed Python dict; use json.dumps";
  }
  if (line.startsWith("\ufeff")) return "it starts with a byte order mark; write UTF-8 without one";
  if (line.includes("\0")) return "it contains zero bytes, as in UTF-16; write UTF-8";
  return null;
}
