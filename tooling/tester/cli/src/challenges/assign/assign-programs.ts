/**
 * Builds the *program table* of `glomers challenges`, which maps each part to the user's program for it.
 *
 * `chooseProgram` makes the choice for one part. This file decides which parts to attempt, asks the user
 * about unclear choices, and detects when the command refers to the solutions instead of the user's programs.
 */

import { PARTS, type Part } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { rejectFailedSearchOnWindows } from "@gossip-glomers/host/build/command-line";
import {
  type ChosenProgram,
  chooseProgram,
  chooseWithoutConfig,
  type Guess,
  type NoChoice,
  type ProgramFlags,
} from "@gossip-glomers/programs/find/choose-program";
import { findEntry } from "@gossip-glomers/programs/find/config/config";
import { rankPrograms } from "@gossip-glomers/programs/find/discovery/rank-programs";
import { isNamedByTask, isUnattempted } from "@gossip-glomers/programs/find/discovery/unattempted";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { getGoal } from "@gossip-glomers/runner/parts/part-options";
import {
  type Command,
  createNoChoiceError,
  ENTRY_RULES,
  introduceEntries,
  pickProgram,
  suggestEntry,
} from "../../program/ask-for-program.ts";
import { formatSubject } from "../../program/describe-program.ts";
import type { Context } from "../../terminal/context.ts";
import { findTemplateLanguage } from "./folder-node.ts";
import { findPackageProgram } from "./solutions.ts";
import { isInOwnMonorepo, isInWorkspace } from "./workspace.ts";

export interface ProgramRequest {
  readonly flags: ProgramFlags;
  /** The ids of the parts to run, if the user's own programs are tested rather than the solutions. */
  readonly ownIds: readonly string[];
  /** Whether the command line names any parts. */
  readonly hasParts: boolean;
  /** These three fields hold the command-line flags of the same names. */
  readonly solutions: boolean;
  readonly virtual: boolean;
  readonly list: boolean;
}

/** Maps each part to its program, or to the reason why it has none. The parts are in challenge order. */
export type ProgramTable = ReadonlyMap<Part, ChosenProgram | NoChoice>;

const UNATTEMPTED: NoChoice = { ranked: [], contenders: [], isUnattempted: true };

/** A program, and the parts on which it is tested. */
export interface Assignment {
  readonly program: ChosenProgram;
  readonly parts: readonly Part[];
}

/**
 * Returns null if the solutions should run instead of the user's programs.
 *
 * @throws {OptionError} if a part that was asked for has no program, or if no part has one
 */
export async function createProgramTable(
  request: ProgramRequest,
  context: Context,
  folder: Folder = new Folder(context),
): Promise<ProgramTable | null> {
  const parts = PARTS.filter(({ id }) => request.ownIds.includes(id));
  const isForSolutions =
    request.flags.named === null && meansSolutions(request, parts, folder, context.directory);
  const table = isForSolutions ? null : chooseForParts(parts, request, folder);
  for (const note of folder.listSearchNotes()) context.output.printError(note);
  if (table === null) return null;
  if (folder.config === null && isInOwnMonorepo(context.directory))
    await addPackagePrograms(table, request, folder, context.directory);
  if (request.list) return table;

  await askForMissingPrograms(table, request, folder, context);
  if (listAssignments(table).length > 0) return table;
  const unassigned = listOpenQuestions(table)[0] ?? listUnassigned(table)[0];
  if (unassigned === undefined) return table;
  const [part, choice] = unassigned;
  throw createUnassignedError(part, choice, folder, context);
}

/**
 * Lets the user pick the program for each unassigned part that they named, or that has likely candidates.
 *
 * @throws {OptionError} if a part that the user named is left without a program
 */
async function askForMissingPrograms(
  table: Map<Part, ChosenProgram | NoChoice>,
  { flags, hasParts }: ProgramRequest,
  folder: Folder,
  context: Context,
): Promise<void> {
  const answers = new Map<string, ChosenProgram | null>();
  for (const [part, choice] of hasParts ? listUnassigned(table) : listOpenQuestions(table)) {
    // If several parts of a challenge have the same candidate programs, ask the user only once.
    const key = identifyQuestion(part, choice);
    if (!answers.has(key))
      answers.set(key, await pickProgram(formatProgramQuestion(part), choice, flags, context));
    const picked = answers.get(key) ?? null;
    if (picked !== null) table.set(part, picked);
    else if (hasParts) throw createUnassignedError(part, choice, folder, context);
  }
}

/**
 * Uses package.json to choose a program for parts that are still unassigned. A package often has both a bin
 * and a module that exports `server`.
 */
async function addPackagePrograms(
  table: Map<Part, ChosenProgram | NoChoice>,
  { flags, virtual }: ProgramRequest,
  folder: Folder,
  directory: string,
): Promise<void> {
  const kind = virtual ? "module" : "bin";
  for (const [part] of listUnassigned(table)) {
    const file = await findPackageProgram(part, kind, directory);
    if (file === null) continue;
    const choice = chooseWithoutConfig({ ...flags, named: { kind, file } }, getGoal(part), folder);
    if ("subject" in choice) table.set(part, { ...choice, origin: "guessed" });
  }
}

/** If the user names no parts and `glomers.json` exists, only the parts listed there are attempted. */
export function chooseForParts(
  parts: readonly Part[],
  request: Pick<ProgramRequest, "flags" | "hasParts">,
  folder: Folder,
): Map<Part, ChosenProgram | NoChoice> {
  const { flags, hasParts } = request;
  const config = flags.named === null ? folder.config : null;
  if (config === null) return draftTable(parts, request, folder);
  const table = new Map<Part, ChosenProgram | NoChoice>();
  for (const part of parts) {
    const isAttempted = hasParts || findEntry(config, part.id) !== undefined;
    table.set(part, isAttempted ? chooseProgram(flags, getGoal(part), folder) : UNATTEMPTED);
  }
  return table;
}

/**
 * Chooses programs as if there were no `glomers.json`. If the user names no parts, a challenge is skipped
 * unless some program mentions it in its code or name.
 */
export function draftTable(
  parts: readonly Part[],
  { flags, hasParts }: Pick<ProgramRequest, "flags" | "hasParts">,
  folder: Folder,
): Map<Part, ChosenProgram | NoChoice> {
  const table = new Map<Part, ChosenProgram | NoChoice>();
  for (const part of parts) {
    const choice = chooseWithoutConfig(flags, getGoal(part), folder);
    const isExplicit = "subject" in choice && choice.origin !== "guessed";
    if (!hasParts && !isExplicit && isUnattempted(folder.contents, getGoal(part))) {
      table.set(part, UNATTEMPTED);
      continue;
    }
    const guess = "subject" in choice && !hasParts ? choice.guess : null;
    const rejection = guess === null ? null : rejectWeakGuess(guess, part, folder);
    table.set(part, rejection ?? choice);
  }
  return table;
}

/**
 * Decides whether to trust a guessed program when the user did not name the part. Returns null to accept the
 * guess, or a `NoChoice` if the evidence is too weak.
 */
function rejectWeakGuess({ candidate, evidence }: Guess, part: Part, folder: Folder): NoChoice | null {
  if (evidence?.kind === "command" || evidence?.kind === "template") return null;
  if (evidence?.kind === "earlier part" && isNamedByTask(folder.contents, getGoal(part))) return null;
  const namesMessages = evidence?.kind === "name" || evidence?.kind === "messages";
  if (namesMessages && candidate.canReply) return null;
  const ranked = rankPrograms(folder.contents, getGoal(part));
  // Ask the user about code that mentions the messages but cannot reply. It may be a log parser, or a node
  // with a broken import.
  return { ranked, contenders: namesMessages ? ranked.slice(0, 1) : [] };
}

/** Groups the parts by their program. */
export function listAssignments(table: ProgramTable): readonly Assignment[] {
  const assignments = new Map<string, Assignment>();
  for (const [part, choice] of table) {
    if (!("subject" in choice)) continue;
    const key = `${choice.origin} ${formatSubject(choice.subject)}`;
    const { program, parts } = assignments.get(key) ?? { program: choice, parts: [] };
    assignments.set(key, { program, parts: [...parts, part] });
  }
  return [...assignments.values()];
}

type UnassignedPart = readonly [part: Part, choice: NoChoice];

export function listUnassigned(table: ProgramTable): readonly UnassignedPart[] {
  const unassigned: UnassignedPart[] = [];
  for (const [part, choice] of table) {
    if (!("subject" in choice)) unassigned.push([part, choice]);
  }
  return unassigned;
}

/** Returns the parts that have candidate programs, but no clear choice. */
export function listOpenQuestions(table: ProgramTable): readonly UnassignedPart[] {
  return listUnassigned(table).filter(([, { contenders }]) => contenders.length > 0);
}

/** Returns a key that is equal for the parts of one challenge that have the same candidate programs. */
export function identifyQuestion({ challenge }: Part, { contenders }: NoChoice): string {
  return JSON.stringify([challenge, contenders.map(({ candidate, args }) => [candidate.entry, args])]);
}

/**
 * Whether the command is about solutions rather than the user's programs. Solutions run only on request,
 * because users could mistake our results for theirs.
 */
function meansSolutions(
  { solutions, hasParts, list }: ProgramRequest,
  parts: readonly Part[],
  folder: Folder,
  directory: string,
): boolean {
  if (solutions) return true;
  if (folder.config !== null || findTemplateLanguage(directory) !== null) return false;
  if (isInOwnMonorepo(directory)) return false;
  const workloads = parts.map((part) => getGoal(part).workload);
  const isRemembered = folder.remembered.some(({ workload }) => workloads.includes(workload));
  if (isRemembered && (hasParts || list)) return false;
  if (isInWorkspace(directory)) return true;
  // `--list` runs nothing. In a folder without a program, it therefore lists the challenges instead of
  // failing.
  if (!list) return false;
  const hasProgram = hasParts ? folder.contents.hasCode : folder.contents.hasNodeCode;
  return !hasProgram;
}

function createUnassignedError(part: Part, choice: NoChoice, folder: Folder, context: Context): OptionError {
  rejectFailedSearchOnWindows("your program");
  const problem = `Which program solves challenge ${part.id}? Nothing was tested.`;
  const { message } = createNoChoiceError(problem, choice, narrowCommand(part, context));
  return new OptionError(
    [
      message,
      "Your choice is remembered for this folder. --solutions runs the solutions that come with glomers.",
      introduceEntries(folder.config !== null),
      suggestEntry(part.id, choice),
      ENTRY_RULES,
    ].join("\n"),
  );
}

/** Matches the options whose value could be mistaken for a part, as in `--seed 3`. */
const OPTION_WITH_VALUE = /^--(jobs|seed|store|build|preempt|junit|bin|module)$/;

/** Rewrites the current command to run only this part, because other parts may use different programs. */
export function narrowCommand(part: Part, { argv, programArgs }: Command): Command {
  const names = PARTS.flatMap(({ id, challenge }) => [id, challenge, String(Number.parseInt(id, 10))]);
  const isPartName = (word: string, index: number): boolean =>
    names.includes(word) && !OPTION_WITH_VALUE.test(argv[index - 1] ?? "");
  const [command = "", ...options] = argv.filter((word, index) => !isPartName(word, index));
  return { argv: [command, part.id, ...options], programArgs };
}

export function formatProgramQuestion({ id }: Part): string {
  return `Which program solves challenge ${id}?`;
}
