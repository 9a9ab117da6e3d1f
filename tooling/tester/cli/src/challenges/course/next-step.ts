/** The path through the challenges: which part follows which, and the command that leads there. */
import { dirname, join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { gradeRun, type Metrics, PARTS, type Part } from "@gossip-glomers/challenges";
import { shellQuote, toSubjectArguments } from "@gossip-glomers/engine";
import { toOperand } from "@gossip-glomers/host/build/launch";
import { findRepository } from "@gossip-glomers/host/files/project-files";
import { type ChosenProgram, chooseProgram, NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { listTemplateFiles } from "@gossip-glomers/programs/find/discovery/template";
import { Folder } from "@gossip-glomers/programs/find/folder";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import type { TemplateName } from "@gossip-glomers/programs/templates";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getGoal, getWorkload } from "@gossip-glomers/runner/parts/part-options";
import type { Context } from "../../terminal/context.ts";
import { getCliNameIn } from "../../terminal/detect-cli-name.ts";
import { findTemplateLanguage, identifyProgram } from "../assign/folder-node.ts";
import { isInWorkspace } from "../assign/solutions.ts";
import type { ChallengesOptions } from "../command-options.ts";

type Surroundings = Pick<Context, "directory" | "entryPoint" | "env" | "output">;

/** The official parts, in the order of the challenges' pages. */
export const COURSE: readonly Part[] = PARTS.filter(({ limit }) => limit !== null);

export function findFirstPart(workload: string): Part | undefined {
  return COURSE.find((part) => getWorkload(part) === workload);
}

/**
 * Returns the command that runs a part in a node's folder. Adds `--watch` only if the output is a terminal,
 * because a pipe's reader waits for the command to end.
 *
 * @param folder - as the user would type it
 */
export function buildLoopCommand(part: Part, folder: string, context: Surroundings): string {
  return `${formatCd(folder)} && ${formatCommand(getCliNameIn(folder, context), listLoopWords(part, context))}`;
}

/** @param folder - the absolute path of the command's working directory */
export function formatCommandIn(folder: string, words: readonly string[], context: Surroundings): string {
  const path = relative(context.directory, folder);
  if (path === "") return formatCommand(getCliName(), words);
  return `${formatCd(path)} && ${formatCommand(getCliNameIn(path, context), words)}`;
}

export function formatCd(folder: string): string {
  return `cd ${shellQuote(toOperand(folder))}`;
}

function formatCommand(cliName: string, words: readonly string[]): string {
  return [cliName, ...words.map(shellQuote)].join(" ");
}

function listLoopWords(part: Part, { output }: Surroundings): readonly string[] {
  return ["challenges", part.id, ...(output.interactive ? ["--watch"] : [])];
}

/** What the user must do to start working on a part. `folder` is an absolute path. */
export type Step = { readonly part: Part } & (
  | { readonly kind: "stay"; readonly words: readonly string[] }
  | { readonly kind: "enter"; readonly folder: string }
  | { readonly kind: "create"; readonly folder: string; readonly template: TemplateName }
  | { readonly kind: "name program" }
);

export function formatStep(step: Step, context: Surroundings): string {
  switch (step.kind) {
    case "stay":
      return formatCommand(getCliName(), [...listLoopWords(step.part, context), ...step.words]);
    case "enter":
      return buildLoopCommand(step.part, relative(context.directory, step.folder) || ".", context);
    case "create":
      return formatCommand(getCliName(), listCreateWords(step, context));
    case "name program":
      return `${getCliName()} challenges ${step.part.id} --bin YOUR_PROGRAM`;
  }
}

export function listCreateWords(
  { part, folder, template }: Extract<Step, { kind: "create" }>,
  { directory }: Surroundings,
): readonly string[] {
  const templateWords = template === "library" ? ["--library"] : ["--lang", template];
  const operand = toOperand(relative(directory, folder) || ".");
  return ["new", operand, ...templateWords, "-w", getWorkload(part), "--empty"];
}

export interface NextStep {
  readonly part: Part;
  readonly command: string;
}

/** The arguments that we copy from the current command into the suggested next command. */
export interface SharedWords {
  /** `--store` with its value, unless it is the default. */
  readonly store: readonly string[];
  /** The arguments after `--`. */
  readonly args: readonly string[];
}

export function listSharedWords({ store, flags }: ChallengesOptions): SharedWords {
  return { store: store === "store" ? [] : ["--store", store], args: flags.args };
}

/** Returns null after the last challenge. */
export function planNextStep(
  passed: Part,
  program: Pick<BuiltProgram, "entry" | "origin" | "path">,
  shared: SharedWords,
  context: Surroundings,
): NextStep | null {
  const next = findNextPart(passed);
  if (next === undefined) return null;
  return { part: next, command: formatStep(planStep(passed, next, program, shared, context), context) };
}

/** Plans how to get from the passed part to `next`, which may be any other part. */
export function planStep(
  passed: Part,
  next: Part,
  program: Pick<BuiltProgram, "entry" | "origin" | "path">,
  shared: SharedWords,
  context: Surroundings,
): Step {
  const words = listNextWords(passed, next, program, shared, context);
  return words === null ? planStart(next, program.path, context) : { kind: "stay", part: next, words };
}

/**
 * Walks through the workload's parts after `part` for as long as `metrics` misses their limits. Returns the
 * last part reached. For example, given 3d, returns 3e if the node misses the limits of 3e too.
 */
export function findLastMissedPart(part: Part, metrics: Metrics): Part {
  const next = findNextPart(part);
  if (next === undefined || getWorkload(next) !== getWorkload(part)) return part;
  const { missed } = gradeRun(next, true, metrics);
  return missed.some((requirement) => next.limit?.includes(requirement))
    ? findLastMissedPart(next, metrics)
    : part;
}

export function findNextPart(part: Part): Part | undefined {
  return listLaterParts(part)[0];
}

export function listLaterParts(part: Part): readonly Part[] {
  return COURSE.slice(COURSE.indexOf(toOfficialPart(part)) + 1);
}

/** Maps a variant with partitions, such as 3d+f, to its official part. */
export function toOfficialPart({ id }: Part): Part {
  const part = COURSE.find((official) => official.id === id.replace("+f", ""));
  if (part === undefined) throw new Error(`${id} is the variant of no official part`);
  return part;
}

/**
 * Returns the command-line options for running `next`. Returns null if this folder has no program for that
 * part.
 */
function listNextWords(
  passed: Part,
  next: Part,
  { entry, origin }: Pick<BuiltProgram, "entry" | "origin">,
  { store, args }: SharedWords,
  context: Surroundings,
): readonly string[] | null {
  const own = findOwnProgram(next, context);
  const isSameWorkload = getWorkload(next) === getWorkload(passed);
  if (own === "not searched") {
    // Leave the choice to the next command. But a project from `glomers new` serves only one workload.
    if (isSameWorkload) return [...store, ...(args.length > 0 ? ["--", ...args] : [])];
    return listTemplateFiles(context.directory).length > 0 ? null : store;
  }
  const isSameProgram = own !== null && own !== "unclear" && own.entry.file === entry.file;
  if (!isSameWorkload || (own !== null && !isSameProgram)) return own === null ? null : store;
  // Omit `--bin` or `--module` if glomers already remembers this program. Passing the flag would save the
  // program for the next part too. We have already printed an undo command, and it would miss that new entry.
  const isRemembered = isSameProgram && own.origin === "remembered" && isDeepStrictEqual(own.entry, entry);
  const needsOptions = own === null || (origin === "named" && !isRemembered);
  const finalArgs = needsOptions ? entry.args : args;
  return [
    ...(needsOptions ? toSubjectArguments(entry) : []),
    ...store,
    ...(finalArgs.length > 0 ? ["--", ...finalArgs] : []),
  ];
}

/**
 * Returns the program that `glomers challenges` would run for this part in this folder. Returns null if the
 * program was guessed without any evidence. A hint is not worth searching a large project.
 */
function findOwnProgram(
  part: Part,
  place: Pick<Context, "directory" | "env">,
): ChosenProgram | "unclear" | "not searched" | null {
  if (isInWorkspace(place.directory)) return null;
  const folder = new Folder(place);
  const isRemembered = folder.remembered.some(({ row }) => row === part.id);
  if (folder.config === null && !isRemembered && folder.isSlowToSearch) return "not searched";
  const choice = chooseProgram(NO_FLAGS, getGoal(part), folder);
  if (!("subject" in choice)) return choice.contenders.length > 0 ? "unclear" : null;
  return choice.guess?.evidence === null ? null : choice;
}

/** Returns the folder for a new workload's node, next to the old node's folder. */
export function locateNodeFolder(part: Part, oldProgram: string, { directory }: Surroundings): string {
  const { folder } = identifyProgram(oldProgram);
  return join(folder === null ? directory : dirname(folder), part.challenge);
}

/**
 * Plans how to start a part: enter the folder of its existing node, or create a node.
 *
 * @param program - the absolute path of another node. A new node uses the same language.
 */
export function planStart(part: Part, program: string, context: Surroundings): Step {
  const folder = locateNodeFolder(part, program, context);
  if (findTemplateLanguage(folder) !== null) return { kind: "enter", part, folder };
  const repository = findRepository(context.directory);
  if (repository !== null) {
    const own = findOwnProgram(part, { ...context, directory: repository });
    if (own !== null && own !== "not searched") return { kind: "enter", part, folder: repository };
  }
  const { language: template } = identifyProgram(program);
  return template === null ? { kind: "name program", part } : { kind: "create", part, folder, template };
}
