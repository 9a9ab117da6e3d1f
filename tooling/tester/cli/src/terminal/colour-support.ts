/** Decides whether to use colours, following the NO_COLOR and FORCE_COLOR conventions. */
export interface ColourConditions {
  readonly isTerminal: boolean;
  readonly argv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

/**
 * A pipe or a file gets no colours unless they are forced, even if `CI` is set: escape codes would break a
 * script that searches the output for its verdict.
 */
export function shouldUseColours({ isTerminal, argv, env }: ColourConditions): boolean {
  if (argv.includes("--no-color") || isSet(env.NO_COLOR)) return false;
  if (isSet(env.FORCE_COLOR)) return env.FORCE_COLOR !== "0" && env.FORCE_COLOR !== "false";
  return isTerminal && env.TERM !== "dumb";
}

function isSet(variable: string | undefined): boolean {
  return variable !== undefined && variable !== "";
}
