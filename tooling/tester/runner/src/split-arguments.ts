import { homedir } from "node:os";

/**
 * Separates the arguments of `glomers` from those after `--`, which are for the node's program. Commander
 * would mix the latter with the command's operands.
 */
export function splitAtTerminator(
  args: readonly string[],
): [argv: readonly string[], programArgs: readonly string[]] {
  const terminator = args.indexOf("--");
  if (terminator < 0) return [args.map(expandTilde), []];
  return [args.slice(0, terminator).map(expandTilde), args.slice(terminator + 1)];
}

/** Expands the `~` in `--bin=~/node`, which most shells leave alone. */
function expandTilde(argument: string): string {
  return argument.replace(/^(--[a-z-]+=)~(?=\/|$)/, (_, flag: string) => flag + homedir());
}
