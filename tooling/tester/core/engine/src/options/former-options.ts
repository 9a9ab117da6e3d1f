/** Updates the arguments that an earlier release stored in a run or a link. */

/** Earlier releases had these flags. We drop them, because their effects no longer depend on a flag. */
const REMOVED_FLAGS: readonly string[] = ["--official-figures", "--probe-recovery"];

export function withoutRemovedFlags(args: readonly string[]): readonly string[] {
  const ownCount = listOwnArguments(args).length;
  return args.filter((word, index) => index >= ownCount || !REMOVED_FLAGS.includes(word));
}

/**
 * The final phase used to be off by default. Returns the flag that keeps it off for arguments from that time.
 */
export function listFormerFinalPhase(args: readonly string[]): readonly string[] {
  const isDecided = listOwnArguments(args).some((word) => /^--(final-phase|maelstrom-compat)$/.test(word));
  return isDecided ? [] : ["--no-final-phase"];
}

/** Returns the arguments before `--`. The rest belong to the program under test. */
function listOwnArguments(args: readonly string[]): readonly string[] {
  return args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
}
