import type { FolderContents } from "./find-programs.ts";
import type { Goal } from "./name-fit.ts";
import { findFinalLetterBefore, rankPrograms } from "./rank-programs.ts";

/** Whether the owner's commands and names stop at an earlier part of the challenge. */
export function isUnattempted(contents: FolderContents, goal: Goal): boolean {
  const ranked = rankPrograms(contents, goal);
  const [best] = ranked;
  if (best === undefined || findFinalLetterBefore(ranked, goal) === null) return false;
  if (best.evidence === null || best.isDoubtful) return true;
  // The command in a template's README is ours, and does not show how far the owner has come.
  if (contents.templates.has(best.candidate.entry)) return false;
  // Beside `kafka-single-node`, nothing limits `kafka` to any part.
  return best.letters !== "";
}
