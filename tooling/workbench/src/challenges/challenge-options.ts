/** Reads the options of a challenge, which the table holds as a command line. */
import { type Challenge, getOfficialOptions } from "@gossip-glomers/engine";
import type { Goal } from "../program/find/discovery/name-fit.ts";

/** Returns the challenge's arguments for `test`, without a `--bin`. None of them is quoted. */
export function getTestArguments({ args }: Challenge): readonly string[] {
  return args.split(" ");
}

export function getWorkload(challenge: Challenge): string {
  return getOfficialOptions(challenge).workload;
}

export function getGoal(challenge: Challenge): Goal {
  return { workload: getWorkload(challenge), row: challenge.id };
}

export function listNodes(challenge: Challenge): readonly string[] {
  return getOfficialOptions(challenge).nodes;
}
