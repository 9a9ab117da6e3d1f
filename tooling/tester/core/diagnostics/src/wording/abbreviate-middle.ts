/** Shortens printed states and results, which can be as long as a whole log. */

/** How much of the common prefix to keep before the first difference. */
const CONTEXT_CHARS = 10;

/** Keeps more of the end than of the start, because logs and queues grow there. */
export function abbreviateMiddle(text: string, maxChars: number): string {
  if (text.length <= maxChars) return text;
  const headChars = Math.floor(maxChars / 3);
  const tailChars = maxChars - headChars - "…".length;
  return `${text.slice(0, headChars)}…${text.slice(-tailChars)}`;
}

/** Returns a function that shortens each of `texts` to the part where they begin to differ. */
export function abbreviateToDifference(texts: readonly string[], maxChars: number): (text: string) => string {
  const [first = "", ...others] = new Set(texts);
  const allFit = texts.every(({ length }) => length <= maxChars);
  if (others.length === 0 || allFit) return (text) => abbreviateMiddle(text, maxChars);
  const start = Math.max(measureCommonPrefix(first, others) - CONTEXT_CHARS, 0);
  return (text) => {
    // The first character is kept, because it is the opening quote or bracket.
    const rest = start <= 1 ? text : `${text.charAt(0)}…${text.slice(start)}`;
    return rest.length <= maxChars ? rest : `${rest.slice(0, maxChars - 1)}…`;
  };
}

function measureCommonPrefix(first: string, others: readonly string[]): number {
  let length = 0;
  while (length < first.length && others.every((other) => other[length] === first[length])) length++;
  return length;
}
