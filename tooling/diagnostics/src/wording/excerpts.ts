/**
 * Shortens text that a node wrote. Every cut is marked with an ellipsis, which the tests that verify quotes
 * rely on.
 */

/** A node may print ten megabytes on one line. */
const MAX_LINE_CHARS = 1_000;

/** Limits an excerpt of a text that has few spaces, such as JSON. */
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

/** The beginning of a text. The default fits into a headline. */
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

/** Like `abbreviateError`, but in quotation marks, unless the text has some itself. */
export function quoteExcerpt(text: string, maxWords?: number): string {
  const excerpt = abbreviateError(text, maxWords);
  return excerpt.includes('"') ? excerpt : JSON.stringify(excerpt);
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: the codes start with ESC
const COLOUR_CODE = /\u001b\[[\d;]*m/g;

/**
 * Removes the colour (SGR) codes from a line of stderr. Some loggers write them even to a pipe, and as
 * escapes they would bury the text. Other control characters stay, and renderers escape them.
 */
export function removeColours(line: string): string {
  return line.replace(COLOUR_CODE, "");
}
