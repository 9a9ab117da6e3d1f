/**
 * Finds the paths and words that source text may refer to, in any language. False positives are safe: at
 * worst, we rerun a test unnecessarily.
 */

export interface Mentions {
  /** Whether the text has an identifier, such as the name of a variable or of an imported module. */
  hasWord(word: string): boolean;
  readonly paths: ReadonlySet<string>;
  /** Whether the code builds a path to a parent folder, for example to import a module from there. */
  readonly reachesUp: boolean;
}

const BARE_PATH = /[\p{L}\d_@./-]+/gu;
/**
 * Matches unquoted paths. A path must contain a dot or slash, or we would collect every word in a source
 * file.
 */
const DOTTED_PATH = /(?<![\p{L}\d_@./-])[\p{L}\d_@-]*[./][\p{L}\d_@./-]*/gu;
const QUOTED_PATH = /["'`][\p{L}\d_@./ -]+(?=["'`])/gu;
const PARENT_PATH = /["'/]\.\.\/?["']|sys\.path|LOAD_PATH/;

/** In `$HERE/../lib` and `${folder}/data`, the path follows a variable. */
const LEADING_VARIABLE = /^[A-Z_]*\/+|^\w+\/(?=\.\.)/;

/** @param hasBarePaths - whether a plain word may be a path, as in `java -cp out Main` */
export function findMentions(text: string, hasBarePaths: boolean): Mentions {
  const paths = new Set(text.match(hasBarePaths ? BARE_PATH : DOTTED_PATH));
  for (const path of [...paths]) {
    if (path.includes("/")) paths.add(path.replace(LEADING_VARIABLE, ""));
  }
  for (const quoted of text.match(QUOTED_PATH) ?? []) paths.add(quoted.slice(1));
  return { hasWord: (word) => containsWord(text, word), paths, reachesUp: PARENT_PATH.test(text) };
}

/** Scans the text on each call. Callers look up only a few words, so building an index would cost more. */
function containsWord(text: string, word: string): boolean {
  if (word === "") return false;
  for (let start = text.indexOf(word); start !== -1; start = text.indexOf(word, start + 1)) {
    const neighbours = text.charAt(start - 1) + text.charAt(start + word.length);
    if (!/\w/.test(neighbours)) return /^\w+$/.test(word);
  }
  return false;
}
