/** Maps each part to a program for `glomers challenges`, or decides to run the solutions instead. */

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
import { findPackageProgram, isInOwnMonorepo, isInWorkspace } from "./solutions.ts";

export interface ProgramRequest {
  readonly flags: ProgramFlags;
  /** The parts to run if the program is the user's own. */
  readonly ownIds: readonly string[];
  /** Whether the command line names any parts. */
  readonly hasParts: boolean;
  readonly solutions: boolean;
  readonly virtual: boolean;
  readonly list: boolean;
}

/** The choice for each part, in the order of the challenges. */
export type ProgramTable = ReadonlyMap<Part, ChosenProgram | NoChoice>;

const UNATTEMPTED: NoChoice = { ranked: [], contenders: [], isUnattempted: true };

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
  const { flags, hasParts, list } = request;
  const parts = PARTS.filter(({ id }) => request.ownIds.includes(id));
  const isForSolutions = flags.named === null && meansSolutions(request, parts, folder, context.directory);
  const table = isForSolutions ? null : chooseForParts(parts, request, folder);
  for (const note of folder.listSearchNotes()) context.output.printError(note);
  if (table !== null && folder.config === null && isInOwnMonorepo(context.directory))
    await addPackagePrograms(table, request, folder, context.directory);
  if (table === null || list) return table;

  const answers = new Map<string, ChosenProgram | null>();
  for (const [part, choice] of table) {
    if ("subject" in choice || (!hasParts && choice.contenders.length === 0)) continue;
    // If several parts of a challenge have the same candidate programs, ask the user only once.
    const key = identifyQuestion(part, choice);
    if (!answers.has(key)) answers.set(key, await pickProgram(askWhichProgram(part), choice, flags, context));
    const picked = answers.get(key) ?? null;
    if (picked !== null) table.set(part, picked);
    else if (hasParts) throw createUnassignedError(part, choice, folder, context);
  }
  if (listAssignments(table).length > 0) return table;
  const [[part, choice] = []] = [...listOpenQuestions(table), ...listUnassigned(table)];
  if (part === undefined || choice === undefined) return table;
  throw createUnassignedError(part, choice, folder, context);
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
    const isGuess = !("subject" in choice) || choice.origin === "guessed";
    if (!hasParts && isGuess && isUnattempted(folder.contents, getGoal(part))) {
      table.set(part, UNATTEMPTED);
      continue;
    }
    const guess = "subject" in choice && !hasParts ? choice.guess : null;
    table.set(part, (guess && withholdGuess(guess, part, folder)) ?? choice);
  }
  return table;
}

/**
 * Decides whether to trust a guessed program when the user did not name the part. Returns null to accept the
 * guess, or a `NoChoice` if the evidence is too weak.
 */
function withholdGuess({ candidate, evidence }: Guess, part: Part, folder: Folder): NoChoice | null {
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
    const { program = choice, parts = [] } = assignments.get(key) ?? {};
    assignments.set(key, { program, parts: [...parts, part] });
  }
  return [...assignments.values()];
}

type Question = readonly [part: Part, choice: NoChoice];

export function listUnassigned(table: ProgramTable): readonly Question[] {
  return [...table].flatMap(([part, choice]) => ("subject" in choice ? [] : [[part, choice] as const]));
}

/** Returns the parts that have candidate programs, but no clear choice. */
export function listOpenQuestions(table: ProgramTable): readonly Question[] {
  return listUnassigned(table).filter(([, { contenders }]) => contenders.length > 0);
}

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
  // A list runs nothing, so it can show the plain challenges in a folder without a program.
  return list && !(hasParts ? folder.contents.hasCode : folder.contents.hasNodeCode);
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

/** Rewrites the current command to run only this part, because other parts may use different programs. */
export function narrowCommand(part: Part, { argv, programArgs }: Command): Command {
  const names = PARTS.flatMap(({ id, challenge }) => [id, challenge, String(Number.parseInt(id, 10))]);
  const isPartName = (word: string, index: number): boolean =>
    names.includes(word) &&
    !/^--(jobs|seed|store|build|preempt|junit|bin|module)$/.test(argv[index - 1] ?? "");
  const [command = "", ...options] = argv.filter((word, index) => !isPartName(word, index));
  return { argv: [command, part.id, ...options], programArgs };
}

export function askWhichProgram({ id }: Part): string {
  return `Which program solves challenge ${id}?`;
}
