/** Decides what a challenge adds to Maelstrom's arguments for its official run, and whether it may be hurried. */
import { type Challenge, listRequirements } from "@gossip-glomers/engine";
import { getTestArguments } from "./challenge-options.ts";

interface Circumstances {
  /** Whether the run must be Maelstrom's own. */
  readonly isOfficialOnly: boolean;
  readonly isRealTime: boolean;
}

/** A shorter recovery, or other runs on the machine, would distort the figures that a limit applies to. */
export function mayHurry(row: Challenge, { isOfficialOnly, isRealTime }: Circumstances): boolean {
  return isRealTime && !isOfficialOnly && listRequirements(row).length === 0;
}

/** The hard runs vary these. They must not be probed, because a probe's reads can hide the mistakes that they seek. */
export function listCommonArguments(row: Challenge): readonly string[] {
  // A solution must cope with the behaviour of Maelstrom's own seq-kv.
  return [...getTestArguments(row), "--seq-kv", "wrapping"];
}

export function listOfficialArguments(row: Challenge, circumstances: Circumstances): readonly string[] {
  const args = [...listCommonArguments(row)];
  if (!circumstances.isOfficialOnly) args.push("--final-phase", "--official-figures");
  if (mayHurry(row, circumstances)) args.push("--probe-recovery");
  return args;
}
