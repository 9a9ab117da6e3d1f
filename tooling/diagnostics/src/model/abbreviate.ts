/** Shortens printed states and results, which can be as long as a whole log. */

/** A text keeps this much of the prefix that it shares with the others, to show where it continues. */
const CONTEXT_CHARS = 10;

/** Keeps more of the end than of the start, because logs and queues grow there. */
export function abbreviateMiddle(text: string, maxChars: number): string {
  if (text.length <= maxChars) return text;
  const headChars = Math.floor(maxChars / 3);
  return `${text.slice(0, headChars)}…${text.slice(headChars + 1 - maxChars)}`;
}

/** Returns a function that shortens each of `texts` to the part where they begin to differ. */
export function abbreviateToDifference(texts: readonly string[], maxChars: number): (text: string) => string {
  const [first = "", ...others] = new Set(texts);
  if (others.length === 0 || texts.every(({ length }) => length <= maxChars)) {
    return (text) => abbreviateMiddle(text, maxChars);
  }
  let shared = 0;
  while (shared < first.length && others.every((other) => other[shared] === first[shared])) shared++;
  const start = Math.max(shared - CONTEXT_CHARS, 0);
  return (text) => {
    // The first character is the opening quote or bracket.
    const rest = start <= 1 ? text : `${text.charAt(0)}…${text.slice(start)}`;
    return rest.length <= maxChars ? rest : `${rest.slice(0, maxChars - 1)}…`;
  };
}
