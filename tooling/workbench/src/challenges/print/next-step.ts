/** The path through the challenges: which row follows which, and the command that leads there. */
import { dirname, join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
  CHALLENGES,
  type Challenge,
  gradeRun,
  type Metrics,
  shellQuote,
  toSubjectArguments,
} from "@gossip-glomers/engine";
import { getCliName, getCliNameIn } from "../../cli/cli-name.ts";
import type { Context } from "../../cli/context.ts";
import { findRepository } from "../../program/files/project-files.ts";
import { type ChosenProgram, chooseProgram, NO_FLAGS } from "../../program/find/choose-program.ts";
import { Folder } from "../../program/find/folder.ts";
import type { BuiltProgram } from "../../program/resolve-program.ts";
import { findTemplateLanguage, identifyProgram } from "../assign/folder-node.ts";
import { isInWorkspace } from "../assign/solutions.ts";
import { getGoal, getWorkload } from "../challenge-options.ts";

type Surroundings = Pick<Context, "directory" | "entryPoint" | "env" | "output">;

/** The official rows, in the order of the challenges' pages. */
const PATH = CHALLENGES.filter(({ limit }) => limit !== null);

export function findFirstRow(workload: string): Challenge | undefined {
  return PATH.find((row) => getWorkload(row) === workload);
}

/**
 * Returns the command that runs a row in a node's folder. It watches for changes in a terminal, but not in a
 * pipe, whose reader waits for the command to end.
 *
 * @param folder - as the user would type it
 */
export function buildLoopCommand(row: Challenge, folder: string, context: Surroundings): string {
  const cliName = getCliNameIn(folder, context);
  // cd would take a leading hyphen for an option.
  const target = folder.startsWith("-") ? `./${folder}` : folder;
  return `cd ${shellQuote(target)} && ${cliName} challenges ${row.id}${formatWatchFlag(context)}`;
}

function formatWatchFlag({ output }: Surroundings): string {
  return output.interactive ? " --watch" : "";
}

export interface NextStep {
  readonly row: Challenge;
  readonly command: string;
}

/** The words of the command line that the next command repeats. */
export interface SharedWords {
  /** `--store` with its value, unless it is the default. */
  readonly store: readonly string[];
  /** The arguments after `--`. */
  readonly args: readonly string[];
}

/** Returns null after the last challenge. */
export function planNextStep(
  passed: Challenge,
  program: Pick<BuiltProgram, "entry" | "origin" | "path">,
  shared: SharedWords,
  context: Surroundings,
): NextStep | null {
  const next = findNextRow(passed);
  if (next === undefined) return null;
  return { row: next, command: buildStepCommand(passed, next, program, shared, context) };
}

/** Returns the command that leads from a row to any later one. */
export function buildStepCommand(
  passed: Challenge,
  next: Challenge,
  program: Pick<BuiltProgram, "entry" | "origin" | "path">,
  shared: SharedWords,
  context: Surroundings,
): string {
  const words = listNextWords(passed, next, program, shared, context);
  if (words === null) return buildStartCommand(next, program.path, context);
  const quoted = words.map((word) => ` ${shellQuote(word)}`).join("");
  return `${getCliName()} challenges ${next.id}${formatWatchFlag(context)}${quoted}`;
}

/** Passes over the next rows of the same workload, as long as these metrics miss their limits too. */
export function findLastMissedRow(row: Challenge, metrics: Metrics): Challenge {
  const next = findNextRow(row);
  if (next === undefined || getWorkload(next) !== getWorkload(row)) return row;
  const { missed } = gradeRun(next, true, metrics);
  return missed.some((requirement) => next.limit?.includes(requirement))
    ? findLastMissedRow(next, metrics)
    : row;
}

export function findNextRow(row: Challenge): Challenge | undefined {
  return listLaterRows(row)[0];
}

export function listLaterRows(row: Challenge): readonly Challenge[] {
  const officialId = row.id.replace("+f", "");
  return PATH.slice(PATH.findIndex(({ id }) => id === officialId) + 1);
}

/** Returns the options of the next row's command, or null if this folder has no program for it. */
function listNextWords(
  passed: Challenge,
  next: Challenge,
  { entry, origin }: Pick<BuiltProgram, "entry" | "origin">,
  { store, args }: SharedWords,
  context: Surroundings,
): readonly string[] | null {
  const own = findOwnProgram(next, context);
  const isSameProgram = own !== null && own !== "unclear" && own.entry.file === entry.file;
  const isSameWorkload = getWorkload(next) === getWorkload(passed);
  if (!isSameWorkload || (own !== null && !isSameProgram)) return own === null ? null : store;
  // Named again, the program would be remembered for one more part, where the way back that was printed misses it.
  const isRemembered = isSameProgram && own.origin === "remembered" && isDeepStrictEqual(own.entry, entry);
  const needsOptions = own === null || (origin === "named" && !isRemembered);
  const finalArgs = needsOptions ? entry.args : args;
  return [
    ...(needsOptions ? toSubjectArguments(entry) : []),
    ...store,
    ...(finalArgs.length > 0 ? ["--", ...finalArgs] : []),
  ];
}

/** Returns what `glomers challenges` would run on a row in a folder, if anything speaks for that program. */
function findOwnProgram(
  row: Challenge,
  place: Pick<Context, "directory" | "env">,
): ChosenProgram | "unclear" | null {
  if (isInWorkspace(place.directory)) return null;
  const choice = chooseProgram(NO_FLAGS, getGoal(row), new Folder(place));
  if (!("subject" in choice)) return choice.contenders.length > 0 ? "unclear" : null;
  return choice.guess?.evidence === null ? null : choice;
}

/** Another workload needs a new node, which goes beside the old one. */
export function locateNodeFolder(row: Challenge, oldProgram: string, { directory }: Surroundings): string {
  const { folder } = identifyProgram(oldProgram);
  return join(folder === null ? directory : dirname(folder), row.challenge);
}

/**
 * Returns the command that creates a row's node, or enters its folder if it has one.
 *
 * @param program - the absolute path of another node, whose language the new one gets
 */
export function buildStartCommand(row: Challenge, program: string, context: Surroundings): string {
  const { language } = identifyProgram(program);
  const path = locateNodeFolder(row, program, context);
  const folder = relative(context.directory, path) || ".";
  if (findTemplateLanguage(path) !== null) return buildLoopCommand(row, folder, context);
  const repository = findRepository(context.directory);
  if (repository !== null && findOwnProgram(row, { ...context, directory: repository }) !== null) {
    return buildLoopCommand(row, relative(context.directory, repository), context);
  }
  if (language === null) return `${getCliName()} challenges ${row.id} --bin YOUR_PROGRAM`;
  const template = language === "library" ? "--library" : `--lang ${language}`;
  return `${getCliName()} new ${shellQuote(folder)} ${template} -w ${getWorkload(row)} --empty`;
}
