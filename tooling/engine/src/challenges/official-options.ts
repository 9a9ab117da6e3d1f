/** The table of challenges holds Maelstrom's command lines. This parses each of them once. */
import { getOrAdd } from "@gossip-glomers/history";
import { parseRunOptions } from "../options/command-line.ts";
import type { TestOptions } from "../options/resolved-options.ts";
import type { Part } from "./challenges.ts";

const optionsByArgs = new Map<string, TestOptions>();

/** Returns the options of a challenge's official run. Their subject is a placeholder. */
export function getOfficialOptions({ args }: Pick<Part, "args">): TestOptions {
  return getOrAdd(optionsByArgs, args, () => parseRunOptions(args.split(" ")));
}
