import type { FolderContents } from "./find-programs.ts";
import { type Goal, rateClaim, readClaim } from "./name-fit.ts";
import { isForGoal } from "./owner-commands.ts";
import { findFinalLetterBefore, rankPrograms } from "./rank-programs.ts";

/**
 * Whether the user has not started this part yet: their commands and file names mention only earlier parts of
 * the challenge.
 */
export function isUnattempted(contents: FolderContents, goal: Goal): boolean {
  const ranked = rankPrograms(contents, goal);
  const [best] = ranked;
  if (best === undefined || findFinalLetterBefore(ranked, goal) === null) return false;
  if (isNamedByTask(contents, goal)) return false;
  if (best.evidence === null || best.isDoubtful) return true;
  // We generated the command in a template's README, so it does not show the user's progress.
  if (contents.templates.has(best.candidate.entry)) return false;
  // If a program's name implies no particular part, the program may solve any of them. An example is `kafka`
  // next to `kafka-single-node`.
  return best.letters !== "";
}

/**
 * Whether the part appears only in a task name, such as the rule `test-3e: test-3d`, and has no dedicated
 * command or program.
 */
export function isNamedByTask({ taskNames, commands, candidates }: FolderContents, goal: Goal): boolean {
  const namesPart = (name: string): boolean => rateClaim(readClaim(name), goal) === "this part";
  if (commands.some((command) => isForGoal(command, goal))) return false;
  return !candidates.some(({ entry }) => namesPart(entry)) && taskNames.some(namesPart);
}
