/**
 * `challenges --list`. For a single part, prints its task. For several parts, prints their programs and
 * progress.
 */
import { resolve } from "node:path";
import { PARTS, type Part, withoutTargets } from "@gossip-glomers/challenges";
import { CONFIG_FILE } from "@gossip-glomers/programs/find/config/config";
import { listTemplateFiles } from "@gossip-glomers/programs/find/discovery/template";
import type { Folder } from "@gossip-glomers/programs/find/folder";
import {
  alignColumns,
  escapeControls,
  type PartStatus,
  renderParts,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { layOutCommand } from "../../terminal/command-layout.ts";
import type { Context, Output } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import {
  listAssignments,
  listOpenQuestions,
  listUnassigned,
  type ProgramTable,
} from "../assign/assign-programs.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { formatStep } from "../course/format-step.ts";
import { type NextStep, planStart } from "../course/next-step.ts";
import { describeProgress } from "../course/render-course.ts";
import { listSolvedParts } from "../course/route.ts";
import { type FolderResult, type Progress, readProgress } from "../progress.ts";
import { renderProgramTable } from "./render-program-table.ts";
import { renderTask } from "./render-task.ts";

const NO_PROGRESS: Progress = { statuses: new Map(), elsewhere: [] };

/** @param choices - null if the folder contains no user program */
export async function printList(
  options: ChallengesOptions,
  choices: ProgramTable | null,
  folder: Folder,
  context: Context,
): Promise<ExitCode> {
  const parts =
    choices === null
      ? PARTS.filter(({ id }) => options.ids.includes(id))
      : [...choices.keys()].map(withoutTargets);
  const progress = options.solutions
    ? NO_PROGRESS
    : await readProgress(parts, choices ?? new Map(), options.store, context);
  const listing = { table: choices, progress, options, folder };
  const [first] = parts;
  const isOneTask = parts.length === 1 && first !== undefined && first.limit !== null && !options.solutions;
  const paragraphs = isOneTask
    ? renderOneTask(first, listing, context)
    : renderOverview(parts, listing, context);
  context.output.print(paragraphs.filter((paragraph) => paragraph !== "").join("\n\n"));
  return exitCode.valid;
}

interface Listing {
  /** Null if the folder contains no user program. */
  readonly table: ProgramTable | null;
  readonly progress: Progress;
  readonly options: ChallengesOptions;
  readonly folder: Folder;
}

/** Returns the paragraphs for a single part: its program, its results in subfolders, and its task. */
function renderOneTask(part: Part, listing: Listing, context: Context): readonly string[] {
  const { progress, options, folder } = listing;
  // Ignore a node that was written for another challenge, so that we suggest creating a new node.
  const ignoredIds = listIdsWithUnrelatedNode(listing.table ?? new Map(), progress.statuses);
  const table = listing.table && withoutPrograms(listing.table, ignoredIds);
  const statuses = new Map([...progress.statuses].filter(([id]) => !ignoredIds.includes(id)));
  const start = table && planNewChallenge(table, progress.elsewhere, folder, context);

  const paragraphs: string[] = [];
  if (table !== null && options.flags.named === null) {
    const hasCandidates = listAssignments(table).length > 0 || listOpenQuestions(table).length > 0;
    if (hasCandidates) paragraphs.push(renderTable(table, statuses));
  }
  paragraphs.push(renderElsewhere(progress.elsewhere));
  paragraphs.push(renderTask(part, statuses.get(part.id), context.output, start?.command));
  return paragraphs;
}

/** Returns the paragraphs for several parts: their programs, their results, and what to do next. */
function renderOverview(
  parts: readonly Part[],
  { table, progress, options, folder }: Listing,
  context: Context,
): readonly string[] {
  const { output } = context;
  const { statuses, elsewhere } = progress;
  const start = table && planNewChallenge(table, elsewhere, folder, context);
  const showsTable = table !== null && options.flags.named === null;

  const paragraphs: string[] = [];
  if (showsTable) paragraphs.push(renderTable(table, statuses));
  // When listing a whole repository, print only the table, so that the output fits on one screen.
  if (!showsTable || options.hasParts) paragraphs.push(renderParts(parts, output, statuses));

  const advice = [...explainChanged(statuses, output)];
  if (output.interactive && table !== null) advice.push(...describeCourse(table, options.store, context));
  const isNewChallenge = start?.part.id === parts[0]?.id;
  if (showsTable && !isNewChallenge) advice.push(...adviseOnGaps(table));
  advice.push(...offerFirstOpenTask(parts, progress));
  if (start !== null)
    advice.push(layOutCommand(`To begin challenge ${start.part.id}: ${start.command}`, output));
  return [...paragraphs, renderElsewhere(elsewhere), advice.join("\n")];
}

/**
 * Lists the parts that would run a node meant for a different challenge. This happens because any part that
 * the user names can fall back to a node from `glomers new`.
 */
function listIdsWithUnrelatedNode(table: ProgramTable, statuses: Progress["statuses"]): readonly string[] {
  const ids: string[] = [];
  for (const [{ id }, choice] of table) {
    const guess = "subject" in choice ? choice.guess : null;
    if (guess?.isTemplate && guess.evidence === null && statuses.get(id) === "not run") ids.push(id);
  }
  return ids;
}

function withoutPrograms(table: ProgramTable, ids: readonly string[]): ProgramTable {
  const none = { ranked: [], contenders: [] };
  return new Map([...table].map(([part, choice]) => [part, ids.includes(part.id) ? none : choice]));
}

/**
 * Finds the last challenge that the user started, and suggests a command to start the next one. Applies only
 * to `glomers new` projects.
 */
function planNewChallenge(
  table: ProgramTable,
  elsewhere: readonly FolderResult[],
  folder: Folder,
  context: Context,
): NextStep | null {
  const official = [...table].filter(([{ limit }]) => limit !== null);
  const lastStartedIndex = official.findLastIndex(
    ([part, choice]) =>
      "subject" in choice || choice.contenders.length > 0 || elsewhere.some(({ id }) => id === part.id),
  );
  const startedChallenge = official[lastStartedIndex]?.[0].challenge;
  const [part] =
    official.slice(lastStartedIndex + 1).find(([{ challenge }]) => challenge !== startedChallenge) ?? [];
  if (part === undefined) return null;
  const template = findTemplateNode(folder, context.directory);
  if (template === undefined) return null;
  const step = planStart(part, resolve(context.directory, template), context);
  return { part, command: formatStep(step, context) };
}

/** Returns the entry file of a `glomers new` project. Searches the subfolders only if that is quick. */
function findTemplateNode(folder: Folder, directory: string): string | undefined {
  const [own] = listTemplateFiles(directory);
  if (own !== undefined || folder.isSlowToSearch) return own;
  const [below] = folder.contents.templates.keys();
  return below;
}

/** Omits the status column until some part has a result. */
function renderTable(table: ProgramTable, statuses: Progress["statuses"]): string {
  const hasResults = [...statuses.values()].some((status) => status !== "not run");
  return renderProgramTable(table, hasResults ? statuses : new Map());
}

function renderElsewhere(results: readonly FolderResult[]): string {
  if (results.length === 0) return "";
  const cells = results.map(({ id, status, folder }) => [id, status, escapeControls(folder)]);
  return `In the folders below:\n${alignColumns([["Part", "Status", "Folder"], ...cells])}`;
}

function explainChanged(statuses: Progress["statuses"], { columns }: Output): readonly string[] {
  if (![...statuses.values()].includes("changed")) return [];
  return wrapText(
    '"changed": the part has passed, but its code may have changed since. Run it again to be sure.',
    columns,
  );
}

function describeCourse(table: ProgramTable, store: string, context: Context): readonly string[] {
  const [first] = listAssignments(table);
  if (first === undefined) return [];
  const program = resolve(context.directory, first.program.subject.file);
  return [describeProgress(listSolvedParts(program, [], store, context))];
}

/**
 * Suggests `--save` if some parts have no program. Stays silent if all programs come from `glomers new`,
 * because the user has then simply not started the missing parts.
 */
function adviseOnGaps(table: ProgramTable): readonly string[] {
  const hasGaps = listUnassigned(table).some(([, { isUnattempted }]) => !isUnattempted);
  const programs = listAssignments(table).map(({ program }) => program);
  const hasOnlyTemplates = programs.length > 0 && programs.every(({ guess }) => guess?.isTemplate);
  if (!hasGaps || (hasOnlyTemplates && listOpenQuestions(table).length === 0)) return [];
  return [`To name the missing programs in ${CONFIG_FILE}: ${getCliName()} challenges --save`];
}

/** Suggests reading the task of the first unsolved part. Prefers parts that already have a program. */
function offerFirstOpenTask(parts: readonly Part[], { statuses, elsewhere }: Progress): readonly string[] {
  const hasPassed = (status: PartStatus | undefined): boolean => status === "passed" || status === "changed";
  const official = parts.filter(({ limit }) => limit !== null);
  const open = official.filter(
    ({ id }) =>
      !hasPassed(statuses.get(id)) && !hasPassed(elsewhere.find((other) => other.id === id)?.status),
  );
  const lastAttempted = official.findLastIndex(({ id }) => statuses.has(id));
  const part =
    open.find(({ id }) => statuses.has(id)) ??
    open.find((other) => official.indexOf(other) > lastAttempted) ??
    official[0];
  return part === undefined ? [] : [`To read a part's task: ${getCliName()} challenges ${part.id} --list`];
}
