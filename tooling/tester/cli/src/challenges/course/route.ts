/** Finds out how far the user is in the course of official parts, and where to go next. */
import { dirname } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import type { Context } from "../../terminal/context.ts";
import { findTemplateLanguage, identifyProgram } from "../assign/folder-node.ts";
import { listEntries, listSolvedIds } from "../progress.ts";
import { COURSE, listLaterParts } from "./course-order.ts";
import { locateNodeFolder } from "./next-step.ts";

export interface Route {
  /** Undefined if no part is left to solve. */
  readonly next: Part | undefined;
  /**
   * If `next` has performance limits, the user may skip to this part: the first unsolved part without limits.
   * Otherwise undefined.
   */
  readonly afterLimits: Part | undefined;
}

/**
 * Returns the later parts that the user has yet to solve.
 *
 * @param program - the absolute path of the node for `current`
 */
export function listOpenLaterParts(
  current: Part,
  program: string,
  store: string,
  context: Context,
): readonly Part[] {
  const solved = listSolvedParts(program, [], store, context);
  return listLaterParts(current).filter((part) => !solved.some(({ id }) => id === part.id));
}

export function planRoute([next, ...others]: readonly Part[]): Route {
  const canSkip = next !== undefined && hasLimits(next);
  return { next, afterLimits: canSkip ? others.find((part) => !hasLimits(part)) : undefined };
}

/**
 * Whether a part has performance limits. Such a part can be skipped, because no later challenge builds on it.
 */
export function hasLimits({ limit }: Part): boolean {
  return limit !== null && limit.length > 0;
}

/**
 * Returns the parts that are solved in this folder, or in the other folders of the same course.
 *
 * @param program - the absolute path of any node in the course
 * @param justPassed - parts to count as solved, even if the folder has no record of their program
 */
export function listSolvedParts(
  program: string,
  justPassed: readonly Part[],
  store: string,
  context: Context,
): readonly Part[] {
  const folders = COURSE.map((part) => locateNodeFolder(part, program, context));
  folders.push(context.directory, ...listTemplateNeighbours(program));
  const solvedIds = [...justPassed.map(({ id }) => id), ...listSolvedIds(COURSE, folders, store, context)];
  return COURSE.filter(({ id }) => solvedIds.includes(id));
}

/**
 * Lists the parent folder, and the sibling folders made from the same template. Siblings are matched by
 * template because users can give the first folder any name. A different template means a separate course, in
 * another language.
 */
function listTemplateNeighbours(program: string): readonly string[] {
  const { folder } = identifyProgram(program);
  if (folder === null) return [];
  const template = findTemplateLanguage(folder);
  const parent = dirname(folder);
  return [parent, ...listEntries(parent).filter((entry) => findTemplateLanguage(entry) === template)];
}
