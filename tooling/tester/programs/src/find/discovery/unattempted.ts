/**
 * Guesses whether the user has started a part, so that we do not test it with a program meant for an earlier
 * part.
 */
import type { FolderContents } from "./find-programs.ts";
import { isForGoal } from "./maelstrom-commands.ts";
import { type Goal, rateClaim, readClaim } from "./name-fit.ts";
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
  // A template's README contains a command that we generated. That command says nothing about the user's
  // progress.
  if (contents.templates.has(best.candidate.entry)) return false;
  // A program may solve any part unless its name specifies one. For example, `kafka-single-node` solves only
  // 5a, but `kafka` may solve any kafka part.
  return best.letters !== "";
}

/**
 * Whether the part has a task but no command or program of its own. For example, the Makefile rule
 * `test-3e: test-3d` only reuses the command for 3d.
 */
export function isNamedByTask({ taskNames, commands, candidates }: FolderContents, goal: Goal): boolean {
  const namesPart = (name: string): boolean => rateClaim(readClaim(name), goal) === "this part";
  if (commands.some((command) => isForGoal(command, goal))) return false;
  return !candidates.some(({ entry }) => namesPart(entry)) && taskNames.some(namesPart);
}
