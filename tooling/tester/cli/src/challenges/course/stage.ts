/** Determines the user's position in the course after a round of watch mode. */
import { join, resolve } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import type { ChosenProgram } from "@gossip-glomers/programs/find/choose-program";
import { resolveSubjectPath } from "@gossip-glomers/programs/resolve-subject";
import { getTemplate } from "@gossip-glomers/programs/templates";
import { isFile } from "@gossip-glomers/trace/store";
import type { Context } from "../../terminal/context.ts";
import { exitCode } from "../../terminal/exit-code.ts";
import type { RoundResult } from "../../watch/runner.ts";
import { listAssignments, type ProgramTable } from "../assign/assign-programs.ts";
import { findTemplateLanguage, identifyProgram } from "../assign/folder-node.ts";
import { type ChallengesOptions, isFullTest } from "../command-options.ts";
import { sortByPart } from "../run/tabulate.ts";
import { COURSE, toOfficialPart } from "./course-order.ts";
import type { NextAction } from "./format-step.ts";
import { getSharedArguments, planStep } from "./next-step.ts";
import { hasLimits, listOpenLaterParts, listSolvedParts, planRoute } from "./route.ts";

/** The user's position in the course, and the steps that watch mode offers from there. */
export interface Stage {
  /** The official part that the user is working on. */
  readonly part: Part;
  readonly hasPassed: boolean;
  readonly solved: readonly Part[];
  /** The absolute path of the file to edit. Null if the program is built from sources that we do not know. */
  readonly sourceFile: string | null;
  /** Whether the round has passed, and all later parts are solved. */
  readonly isAtEnd: boolean;
  /** Null if the round has not passed, or if no later part remains. */
  readonly nextStep: NextAction | null;
  /**
   * How to skip ahead to a part without performance limits. Set only if the current or next part has such
   * limits.
   */
  readonly skipStep: NextAction | null;
  /** How to return to the earliest part that the user has left unsolved. Only parts before `part` count. */
  readonly backStep: NextAction | null;
}

interface WatchedPart {
  readonly part: Part;
  readonly program: ChosenProgram;
}

export async function readStage(
  table: ProgramTable,
  options: ChallengesOptions,
  { code, reportedPartId }: RoundResult,
  context: Context,
): Promise<Stage> {
  const hasPassed = code === exitCode.valid;
  const { part: watchedPart, program } = findCurrent(table, hasPassed, reportedPartId);
  const { subject, entry, origin } = program;
  const part = toOfficialPart(watchedPart);
  // Fall back to the given path, because the executable does not exist if its build failed.
  const path = await resolveSubjectPath(subject, context.directory).catch(() =>
    resolve(context.directory, subject.file),
  );
  const passed = hasPassed && isFullTest(options) ? [watchedPart] : [];
  const solved = listSolvedParts(path, passed, options.store, context);
  const laterParts = listOpenLaterParts(part, path, options.store, context);
  const route = planRoute(laterParts);
  const firstUnsolvedEarlier = COURSE.slice(0, COURSE.indexOf(part)).find((other) => !solved.includes(other));
  const firstWithoutLimits = hasLimits(part) ? laterParts.find((other) => !hasLimits(other)) : undefined;
  function planStepTo(next: Part | undefined): NextAction | null {
    if (next === undefined) return null;
    try {
      return planStep(part, next, { entry, origin, path }, getSharedArguments(options), context);
    } catch (error) {
      // Ignore an invalid `glomers.json`, which the round has already reported.
      if (error instanceof OptionError) return null;
      throw error;
    }
  }
  return {
    part,
    hasPassed,
    solved,
    sourceFile: findSourceFile(program, path),
    isAtEnd: hasPassed && laterParts.length === 0,
    nextStep: hasPassed ? planStepTo(route.next) : null,
    skipStep: planStepTo(hasPassed ? route.afterLimits : firstWithoutLimits),
    backStep: planStepTo(firstUnsolvedEarlier),
  };
}

/** Returns the part whose report is on screen. If all parts have passed, returns the last part. */
function findCurrent(table: ProgramTable, hasPassed: boolean, reportedPartId: string | null): WatchedPart {
  const watched = sortByPart(
    listAssignments(table).flatMap(({ program, parts }) => parts.map((part) => ({ part, program }))),
  );
  const current = watched.find(({ part }) => part.id === reportedPartId) ?? watched.at(hasPassed ? -1 : 0);
  if (current === undefined) throw new Error("a watch needs a program");
  return current;
}

function findSourceFile({ subject, guess }: ChosenProgram, path: string): string | null {
  const { folder } = identifyProgram(path);
  const template = folder === null ? null : findTemplateLanguage(folder);
  if (guess?.isTemplate && folder !== null && template !== null)
    return join(folder, getTemplate(template).source);
  return subject.kind === "module" && subject.build === undefined && isFile(path) ? path : null;
}
