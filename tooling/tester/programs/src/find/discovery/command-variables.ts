/** Reads the environment variables that a user's command sets, which Maelstrom would pass to the nodes. */

export interface CommandVariables {
  readonly env: Readonly<Record<string, string>>;
  /** The names of the variables that we do not pass on. */
  readonly omitted: readonly string[];
}

const ASSIGNMENT = /^@?([A-Za-z_]\w*)=(.*)$/;

/** Excludes paths, which are machine-specific, and `$X`, which needs a shell. */
const PLAIN_VALUE = /^[\w=.,:+ -]*$/;

/**
 * Matches variables that make a runtime load extra code. We omit them, so that a command found in a README
 * cannot inject code.
 */
const LOADER_VARIABLE = /^(LD_|DYLD_|(BASH_)?ENV$)|(PATH|HOME|LIB|OPTS?|OPTIONS)$/;

/** The last assignment to a variable wins. Other words are skipped. */
export function readCommandVariables(words: readonly string[]): CommandVariables {
  const values = new Map<string, string>();
  for (const word of words) {
    const [, name, value = ""] = ASSIGNMENT.exec(word) ?? [];
    if (name !== undefined) values.set(name, value);
  }
  const kept = new Map(
    [...values].filter(([name, value]) => PLAIN_VALUE.test(value) && !LOADER_VARIABLE.test(name)),
  );
  return { env: Object.fromEntries(kept), omitted: [...values.keys()].filter((name) => !kept.has(name)) };
}
