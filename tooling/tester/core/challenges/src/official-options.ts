/** Parses and caches the Maelstrom command lines in the table of challenges. */

import type { TestOptions } from "@gossip-glomers/engine/data";
import { parseRunOptions } from "@gossip-glomers/engine/data";
import { getOrAdd } from "@gossip-glomers/trace";
import type { Part } from "./challenges.ts";

const optionsByArgs = new Map<string, TestOptions>();

/** Returns the options of a challenge's official test, with a placeholder subject. */
export function getOfficialOptions({ args }: Pick<Part, "args">): TestOptions {
  return getOrAdd(optionsByArgs, args, () => parseRunOptions(args.split(" ")));
}
