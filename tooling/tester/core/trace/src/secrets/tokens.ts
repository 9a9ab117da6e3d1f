/**
 * Recognises tokens, such as API keys, by their form. A node may read a secret from any file, so we cannot
 * know all secrets by their values.
 */
import { MIN_DISTINCTIVE_LENGTH } from "./references.ts";

const HIDDEN_TOKEN = "<hidden>";

/**
 * Captures a word. A word ends at the characters that separate printed values, and at the `$` of a masked
 * variable. An escape sequence matches separately, so that the `n` of `\n` does not start the next word.
 */
const WORD = /\\(?:u\w{4}|x\w{2}|\w)|([\w!#%&*+./?@^|~-]+)/g;

/** The characters that follow the name of a type or a field in a printed value. */
const AFTER_NAME = /[({:=]/;

/**
 * Matches the name of a node or a client, from which nodes build keys and paths, such as
 * `data/n0/state.json`.
 */
const ADDRESS = /\b[nc]\d+\b/g;

const LONG_LETTER_RUN = new RegExp(`[a-z]{${MIN_DISTINCTIVE_LENGTH}}`, "i");

/** Whether a text contains a token. */
export function hasToken(text: string): boolean {
  return replaceTokens(text, () => "") !== text;
}

/**
 * Returns a function that hides each token that no public text contains.
 *
 * @param listPublicTexts - returns the texts that the report shows anyway. It may be slow, so it is called
 * only when the first token is found.
 */
export function createTokenMask(listPublicTexts: () => Iterable<string>): (text: string) => string {
  let publicWords: string | undefined;
  function hideUnlessPublic(token: string): string {
    publicWords ??= joinDistinctWords(listPublicTexts());
    // Search for a substring, because the token may be truncated.
    return publicWords.includes(token) ? token : HIDDEN_TOKEN;
  }
  const replacements = new Map<string, string>();
  return (text) => replaceTokens(text, (token) => replacements.getOrInsertComputed(token, hideUnlessPublic));
}

function replaceTokens(text: string, replace: (token: string) => string): string {
  return text.replace(WORD, (match, word: string | undefined, start: number) => {
    const end = start + match.length;
    return word !== undefined && isToken(word, text.slice(end, end + 2)) ? replace(word) : match;
  });
}

/** @param following - the two characters after the word */
function isToken(word: string, following: string): boolean {
  // A truncated word may have had any length. Python puts the ellipsis of its bytes after the quote.
  const isTruncated = /^["']?…/.test(following);
  if (word.length < MIN_DISTINCTIVE_LENGTH && !isTruncated) return false;
  // Require two letters, because a number such as `1.5e+21` has one.
  const withoutAddresses = word.replaceAll(ADDRESS, "");
  if (/\d/.test(withoutAddresses) && /[a-z].*[a-z]/i.test(withoutAddresses)) return true;
  // A long run of letters is a token too, unless it is the name of a type or a field.
  return LONG_LETTER_RUN.test(word) && !AFTER_NAME.test(following.charAt(0));
}

function joinDistinctWords(texts: Iterable<string>): string {
  const words = new Set<string>();
  for (const text of texts) {
    for (const [, word = ""] of text.matchAll(WORD)) words.add(word);
  }
  return [...words].join(" ");
}
