/** Reads a part's options, which the table of parts stores as a command line. */
import { getOfficialOptions, type Part } from "@gossip-glomers/challenges";
import type { Goal } from "@gossip-glomers/programs/find/discovery/name-fit";

/** Returns the part's arguments for `test`, without a `--bin`. None of them is quoted. */
export function getTestArguments({ args }: Part): readonly string[] {
  return args.split(" ");
}

export function getWorkload(part: Part): string {
  return getOfficialOptions(part).workload;
}

export function getGoal(part: Part): Goal {
  return { workload: getWorkload(part), part: part.id };
}

export function listNodes(part: Part): readonly string[] {
  return getOfficialOptions(part).nodes;
}
