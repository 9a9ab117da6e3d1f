/** Updates the arguments that an earlier release stored in a run or a link. */

/** Their effects no longer depend on a flag. */
const REMOVED_FLAGS: readonly string[] = ["--official-figures", "--probe-recovery"];

export function withoutRemovedFlags(args: readonly string[]): readonly string[] {
  const ownCount = listOwnArguments(args).length;
  return args.filter((word, index) => index >= ownCount || !REMOVED_FLAGS.includes(word));
}

/** Returns what to add to arguments that were stored while the final phase was off by default. */
export function listFormerFinalPhase(args: readonly string[]): readonly string[] {
  const isDecided = listOwnArguments(args).some((word) => /^--(final-phase|maelstrom-compat)$/.test(word));
  return isDecided ? [] : ["--no-final-phase"];
}

/** The arguments after `--` belong to the program. */
function listOwnArguments(args: readonly string[]): readonly string[] {
  return args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
}
