/** Finds what a text may refer to, in any language. A false match costs only a run. */

export interface Mentions {
  /** Identifiers, among which are the names of variables and of imported modules. */
  readonly words: ReadonlySet<string>;
  readonly paths: ReadonlySet<string>;
  /** Whether it computes a path into a parent folder, as scripts do to import from there. */
  readonly reachesUp: boolean;
}

const BARE_PATH = /[\p{L}\d_@./-]+/gu;
const QUOTED_PATH = /(?<=["'`])[\p{L}\d_@./ -]+(?=["'`])/gu;
const PARENT_PATH = /["'/]\.\.\/?["']|sys\.path|LOAD_PATH/;

/** @param hasBarePaths - whether a plain word may be a path, as in `java -cp out Main` */
export function findMentions(text: string, hasBarePaths: boolean): Mentions {
  const bare = (text.match(BARE_PATH) ?? []).filter((word) => hasBarePaths || /[./]/.test(word));
  // In `$HERE/../lib` and `${folder}/data`, the path follows a variable.
  const suffixes = bare.map((word) => word.replace(/^[A-Z_]*\/+|^\w+\/(?=\.\.)/, ""));
  return {
    words: new Set(text.match(/\w+/g)),
    paths: new Set([...bare, ...suffixes, ...(text.match(QUOTED_PATH) ?? [])]),
    reachesUp: PARENT_PATH.test(text),
  };
}
