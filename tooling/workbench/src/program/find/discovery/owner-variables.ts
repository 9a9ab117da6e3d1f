/** Reads the variables that an owner's command sets, and that Maelstrom would pass on to the nodes. */

export interface OwnerVariables {
  readonly env: Readonly<Record<string, string>>;
  /** The names of those that are not passed on. */
  readonly omitted: readonly string[];
}

const ASSIGNMENT = /^@?([A-Za-z_]\w*)=(.*)$/;

/** A path would be one on the owner's machine, and only a shell knows the value of `$X`. */
const PLAIN_VALUE = /^[\w=.,:+ -]*$/;

/** These make a runtime load other code, and a line in a README must not run any. */
const LOADER_VARIABLE = /^(LD_|DYLD_|(BASH_)?ENV$)|(PATH|HOME|LIB|OPTS?|OPTIONS)$/;

/** The last assignment to a variable wins. Other words are skipped. */
export function readOwnerVariables(words: readonly string[]): OwnerVariables {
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
