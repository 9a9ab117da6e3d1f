/** Makes the table from row to program for `glomers challenges`, or decides that it runs the solutions. */
import { CHALLENGES, type Challenge, OptionError } from "@gossip-glomers/engine";
import type { Context } from "../../cli/context.ts";
import { formatSubject } from "../../program/describe-program.ts";
import {
  type Command,
  createNoChoiceError,
  ENTRY_RULES,
  introduceEntries,
  pickProgram,
  suggestEntry,
} from "../../program/find/ask-for-program.ts";
import {
  type ChosenProgram,
  chooseProgram,
  chooseWithoutConfig,
  type Guess,
  type NoChoice,
  type ProgramFlags,
} from "../../program/find/choose-program.ts";
import { findEntry } from "../../program/find/config/config.ts";
import { rankPrograms } from "../../program/find/discovery/rank-programs.ts";
import { isNamedByTask, isUnattempted } from "../../program/find/discovery/unattempted.ts";
import { Folder } from "../../program/find/folder.ts";
import { getGoal } from "../challenge-options.ts";
import { findTemplateLanguage } from "./folder-node.ts";
import { isInWorkspace } from "./solutions.ts";

export interface ProgramRequest {
  readonly flags: ProgramFlags;
  /** The rows for a program of the user's. */
  readonly ownIds: readonly string[];
  /** Whether the command line names any rows. */
  readonly hasRows: boolean;
  readonly solutions: boolean;
  readonly virtual: boolean;
  readonly list: boolean;
}

/** The choice for each row, in the order of the challenges. */
export type ProgramTable = ReadonlyMap<Challenge, ChosenProgram | NoChoice>;

const UNATTEMPTED: NoChoice = { ranked: [], contenders: [], isUnattempted: true };

export interface Assignment {
  readonly program: ChosenProgram;
  readonly rows: readonly Challenge[];
}

/**
 * Returns null if the solutions are meant.
 *
 * @throws {OptionError} if a row that was asked for has no program, or if no row has one
 */
export async function createProgramTable(
  request: ProgramRequest,
  context: Context,
): Promise<ProgramTable | null> {
  const { flags, hasRows, list } = request;
  const folder = new Folder(context);
  const rows = CHALLENGES.filter(({ id }) => request.ownIds.includes(id));
  const isForSolutions = flags.named === null && meansSolutions(request, rows, folder, context.directory);
  const table = isForSolutions ? null : chooseForRows(rows, request, folder);
  for (const note of folder.listSearchNotes()) context.output.printError(note);
  if (table === null || list) return table;

  const answers = new Map<string, ChosenProgram | null>();
  for (const [row, choice] of table) {
    if ("subject" in choice || (!hasRows && choice.contenders.length === 0)) continue;
    // The parts of a challenge often have the same contenders, and the user is asked only once.
    const key = identifyQuestion(row, choice);
    if (!answers.has(key)) answers.set(key, await pickProgram(askWhichProgram(row), choice, flags, context));
    const picked = answers.get(key) ?? null;
    if (picked !== null) table.set(row, picked);
    else if (hasRows) throw createUnassignedError(row, choice, folder, context);
  }
  if (listAssignments(table).length > 0) return table;
  const [[row, choice] = []] = [...listOpenQuestions(table), ...listUnassigned(table)];
  if (row === undefined || choice === undefined) return table;
  throw createUnassignedError(row, choice, folder, context);
}

/** Without rows, `glomers.json` alone says which parts are attempted. */
export function chooseForRows(
  rows: readonly Challenge[],
  request: Pick<ProgramRequest, "flags" | "hasRows">,
  folder: Folder,
): Map<Challenge, ChosenProgram | NoChoice> {
  const { flags, hasRows } = request;
  const config = flags.named === null ? folder.config : null;
  if (config === null) return draftTable(rows, request, folder);
  const table = new Map<Challenge, ChosenProgram | NoChoice>();
  for (const row of rows) {
    const isAttempted = hasRows || findEntry(config, row.id) !== undefined;
    table.set(row, isAttempted ? chooseProgram(flags, getGoal(row), folder) : UNATTEMPTED);
  }
  return table;
}

/**
 * Chooses as if there were no `glomers.json`. Without rows, a program is not tried on challenges of which its code
 * and its name know nothing.
 */
export function draftTable(
  rows: readonly Challenge[],
  { flags, hasRows }: Pick<ProgramRequest, "flags" | "hasRows">,
  folder: Folder,
): Map<Challenge, ChosenProgram | NoChoice> {
  const table = new Map<Challenge, ChosenProgram | NoChoice>();
  for (const row of rows) {
    const choice = chooseWithoutConfig(flags, getGoal(row), folder);
    const isGuess = !("subject" in choice) || choice.origin === "guessed";
    if (!hasRows && isGuess && isUnattempted(folder.contents, getGoal(row))) {
      table.set(row, UNATTEMPTED);
      continue;
    }
    const guess = "subject" in choice && !hasRows ? choice.guess : null;
    table.set(row, (guess && withholdGuess(guess, row, folder)) ?? choice);
  }
  return table;
}

/** Returns null if the guessed program may run although nobody has asked for its row. */
function withholdGuess({ candidate, evidence }: Guess, row: Challenge, folder: Folder): NoChoice | null {
  if (evidence?.kind === "command" || evidence?.kind === "template") return null;
  if (evidence?.kind === "earlier part" && isNamedByTask(folder.contents, getGoal(row))) return null;
  const namesMessages = evidence?.kind === "name" || evidence?.kind === "messages";
  if (namesMessages && candidate.canReply) return null;
  const ranked = rankPrograms(folder.contents, getGoal(row));
  // Code that names the messages but cannot reply may read logs, or be a node with a broken import. So we ask.
  return { ranked, contenders: namesMessages ? ranked.slice(0, 1) : [] };
}

/** Groups the rows by their program. */
export function listAssignments(table: ProgramTable): readonly Assignment[] {
  const assignments = new Map<string, Assignment>();
  for (const [row, choice] of table) {
    if (!("subject" in choice)) continue;
    const key = `${choice.origin} ${formatSubject(choice.subject)}`;
    const { program = choice, rows = [] } = assignments.get(key) ?? {};
    assignments.set(key, { program, rows: [...rows, row] });
  }
  return [...assignments.values()];
}

type Question = readonly [row: Challenge, choice: NoChoice];

export function listUnassigned(table: ProgramTable): readonly Question[] {
  return [...table].flatMap(([row, choice]) => ("subject" in choice ? [] : [[row, choice] as const]));
}

/** Returns the rows that do have a program, although it is not clear which. */
export function listOpenQuestions(table: ProgramTable): readonly Question[] {
  return listUnassigned(table).filter(([, { contenders }]) => contenders.length > 0);
}

export function identifyQuestion({ challenge }: Challenge, { contenders }: NoChoice): string {
  return JSON.stringify([challenge, contenders.map(({ candidate, args }) => [candidate.entry, args])]);
}

/** A pass of our solutions must not be taken for the user's, so they run only where no other program is meant. */
function meansSolutions(
  { solutions, virtual, hasRows, list }: ProgramRequest,
  rows: readonly Challenge[],
  folder: Folder,
  directory: string,
): boolean {
  if (solutions) return true;
  if (folder.config !== null || findTemplateLanguage(directory) !== null) return false;
  const workloads = rows.map((row) => getGoal(row).workload);
  const isRemembered = folder.remembered.some(
    ({ workload, subject }) => workloads.includes(workload) && (!virtual || subject.kind === "module"),
  );
  if (isRemembered && (hasRows || list)) return false;
  if (virtual || isInWorkspace(directory)) return true;
  return hasRows ? !folder.contents.hasCode : !isRemembered && !folder.contents.hasNodeCode;
}

function createUnassignedError(
  row: Challenge,
  choice: NoChoice,
  folder: Folder,
  context: Context,
): OptionError {
  const problem = `Which program solves challenge ${row.id}? Nothing was tested.`;
  const { message } = createNoChoiceError(problem, choice, narrowCommand(row, context));
  return new OptionError(
    [
      message,
      "Your choice is remembered for this folder. --solutions runs those that come with glomers.",
      introduceEntries(folder.config !== null),
      suggestEntry(row.id, choice),
      ENTRY_RULES,
    ].join("\n"),
  );
}

/** Returns the current command for this row alone, because the others may have programs of their own. */
export function narrowCommand(row: Challenge, { argv, programArgs }: Command): Command {
  const names = CHALLENGES.flatMap(({ id, challenge }) => [id, challenge, String(Number.parseInt(id, 10))]);
  const isRowName = (word: string, index: number): boolean =>
    names.includes(word) &&
    !/^--(jobs|seed|store|build|preempt|junit|bin|module)$/.test(argv[index - 1] ?? "");
  const [command = "", ...options] = argv.filter((word, index) => !isRowName(word, index));
  return { argv: [command, row.id, ...options], programArgs };
}

export function askWhichProgram({ id }: Challenge): string {
  return `Which program solves challenge ${id}?`;
}
