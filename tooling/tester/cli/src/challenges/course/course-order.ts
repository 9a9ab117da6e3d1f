import { gradeRun, type Metrics, PARTS, type Part } from "@gossip-glomers/challenges";
import { getWorkload } from "@gossip-glomers/runner/parts/part-options";

/** The official parts, in the order of the challenges' pages. */
export const COURSE: readonly Part[] = PARTS.filter(({ limit }) => limit !== null);

export function findFirstPart(workload: string): Part | undefined {
  return COURSE.find((part) => getWorkload(part) === workload);
}

export function findNextPart(part: Part): Part | undefined {
  return listLaterParts(part)[0];
}

export function listLaterParts(part: Part): readonly Part[] {
  return COURSE.slice(COURSE.indexOf(toOfficialPart(part)) + 1);
}

/** Maps a variant with partitions, such as 3d+f, to its official part. */
export function toOfficialPart({ id }: Part): Part {
  const part = COURSE.find((official) => official.id === id.replace("+f", ""));
  if (part === undefined) throw new Error(`${id} is the variant of no official part`);
  return part;
}

/**
 * Walks through the workload's parts after `part` for as long as `metrics` misses their limits. Returns the
 * last part reached. For example, given 3d, returns 3e if the node misses the limits of 3e too.
 */
export function findLastMissedPart(part: Part, metrics: Metrics): Part {
  const next = findNextPart(part);
  if (next === undefined || getWorkload(next) !== getWorkload(part)) return part;
  const { missed } = gradeRun(next, true, metrics);
  return missed.some((requirement) => next.limit?.includes(requirement))
    ? findLastMissedPart(next, metrics)
    : part;
}
