/** The query syntax for filtering the message and log tables. */

/** A word or a "quoted phrase", which a leading minus negates. A minus before a digit is a sign. */
const TERM = /(-(?=[^\d\s]))?(?:"([^"]*\s[^"]*)"|(\S+))/g;

/**
 * Compiles a query into a predicate on a row's text, or returns null if the query is blank.
 *
 * The text must contain every term, in any case, and none of the negated ones. A term never matches a part
 * of a number: `n1` does not find `n10`, and `5` does not find `15`.
 */
export function compileFilter(query: string): ((text: string) => boolean) | null {
  const terms = [...query.matchAll(TERM)].map(([, minus, phrase, word]) => ({
    isWanted: minus === undefined,
    pattern: compileTerm(phrase ?? word ?? ""),
  }));
  if (terms.length === 0) return null;
  return (text) => terms.every(({ isWanted, pattern }) => pattern.test(text) === isWanted);
}

function compileTerm(term: string): RegExp {
  const literal = term.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  // Also reject a preceding letter, so that `1` does not match `n1`.
  const start = /^\d/.test(term) ? "(?<![a-z\\d])" : "";
  const end = /\d$/.test(term) ? "(?!\\d)" : "";
  return new RegExp(start + literal + end, "i");
}
