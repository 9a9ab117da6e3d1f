/** Excerpts. */

/** Longer quotations are cut, as a node may print ten megabytes on one line. */
const LONGEST_QUOTATION = 1_000;

/** A text as it is, or its beginning and how much is missing. */
export function truncateLine(text: string): string {
  if (text.length <= LONGEST_QUOTATION) return text;
  return `${text.slice(0, LONGEST_QUOTATION)}… (${text.length - LONGEST_QUOTATION} characters more)`;
}

/** The beginning of what somebody else wrote: short enough for a headline, which has 15 words. */
export function firstWords(text: string, words = 5): string {
  const all = text.trim().split(/\s+/);
  const kept = all.slice(0, words).join(" ");
  const longest = words * LONGEST_WORD;
  if (kept.length > longest) return `${kept.slice(0, longest).replace(/ [\w'-]*$/, "")}…`;
  return all.length <= words ? kept : `${kept}…`;
}

/** On average; a text without blanks would go on for ever. */
const LONGEST_WORD = 12;

/** An error in few words: of `the answer is no valid read_ok: /value must be present`, the end says what is wrong. */
export function abbreviateError(text: string, words?: number): string {
  const kept = firstWords(text, words);
  return kept.endsWith("…") ? firstWords(text.replace(/^[^"{[]*: /, "… "), words) : kept;
}

/** The same in quotation marks, unless it has some itself, as JSON has. */
export function quoteExcerpt(text: string, words?: number): string {
  const kept = abbreviateError(text, words);
  return kept.includes('"') ? kept : JSON.stringify(kept);
}
