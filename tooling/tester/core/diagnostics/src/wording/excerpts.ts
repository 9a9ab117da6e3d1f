/**
 * Shortens a node's output for quoting. Every cut is marked with an ellipsis. Tests rely on that ellipsis
 * when they verify quotes.
 */

/** Lines need a limit, because a node may print ten megabytes without a newline. */
const MAX_LINE_CHARS = 1_000;

/**
 * Converts a word limit into a character limit. A word limit alone cannot shorten text with few spaces, such
 * as JSON.
 */
const MAX_AVERAGE_WORD_CHARS = 12;

/** Everything up to the last colon and space that comes before any quoted string or JSON. */
const ERROR_PREFIX = /^[^"{[]*: /;

/** Shortens a text to at most `maxLength` characters, including the ellipsis. */
export function truncate(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}

/** Cuts a very long line, and says how much is missing. */
export function truncateLine(line: string): string {
  if (line.length <= MAX_LINE_CHARS) return line;
  return `${line.slice(0, MAX_LINE_CHARS)}… (${line.length - MAX_LINE_CHARS} characters more)`;
}

/** Returns the first `maxWords` words. The default is short enough for a headline. */
export function firstWords(text: string, maxWords = 5): string {
  const words = text.trim().split(/\s+/);
  const kept = words.slice(0, maxWords).join(" ");
  const maxChars = maxWords * MAX_AVERAGE_WORD_CHARS;
  if (kept.length > maxChars) {
    const withoutPartialWord = kept.slice(0, maxChars).replace(/ [\w'-]*$/, "");
    return `${withoutPartialWord}…`;
  }
  return words.length <= maxWords ? kept : `${kept}…`;
}

/** Like `firstWords`, but if the error is too long, first drops a prefix such as `invalid read_ok: `. */
export function abbreviateError(text: string, maxWords?: number): string {
  const excerpt = firstWords(text, maxWords);
  const wasCut = excerpt.endsWith("…");
  return wasCut ? firstWords(text.replace(ERROR_PREFIX, "… "), maxWords) : excerpt;
}

/** Quotes an error, shortened with `abbreviateError`. */
export function quoteExcerpt(text: string, maxWords?: number): string {
  return addQuotes(abbreviateError(text, maxWords));
}

/** Quotes the first words of a text. A debug print begins with its label, which is what a user searches for. */
export function quoteStart(text: string, maxWords?: number): string {
  return addQuotes(firstWords(text, maxWords));
}

/** Wraps an excerpt in double quotes, unless it already contains one. */
function addQuotes(excerpt: string): string {
  return excerpt.includes('"') ? excerpt : JSON.stringify(excerpt);
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: the codes start with ESC
const COLOUR_CODE = /\u001b\[[\d;]*m/g;

/**
 * Removes colour (SGR) codes from a line of stderr. Some loggers write colours even to a pipe. Renderers
 * print control characters as visible escapes, so the codes would clutter the text. Other control characters
 * are kept.
 */
export function removeColours(line: string): string {
  return line.replace(COLOUR_CODE, "");
}
