/**
 * Plans how the user moves on to another part: by staying in this folder, entering another, or creating a
 * node. `format-step.ts` turns the resulting `NextAction` into a command.
 */
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Part } from "@gossip-glomers/challenges";
import { toSubjectArguments } from "@gossip-glomers/engine";
import { findRepository } from "@gossip-glomers/host/files/project-files";
import { type ChosenProgram, chooseProgram, NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { listTemplateFiles } from "@gossip-glomers/programs/find/discovery/template";
import { Folder } from "@gossip-glomers/programs/find/folder";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import { getGoal, getWorkload } from "@gossip-glomers/runner/parts/part-options";
import type { Context } from "../../terminal/context.ts";
import { findTemplateLanguage, identifyProgram } from "../assign/folder-node.ts";
import { isInWorkspace } from "../assign/workspace.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { findNextPart } from "./course-order.ts";
import { formatStep, type NextAction, type Surroundings } from "./format-step.ts";

/** A part, and the command that starts it. */
export interface NextStep {
  readonly part: Part;
  readonly command: string;
}

/** The arguments that we copy from the current command into the suggested next command. */
export interface SharedArguments {
  /** `--store` with its value, unless it is the default. */
  readonly store: readonly string[];
  /** The arguments after `--`. */
  readonly args: readonly string[];
}

export function getSharedArguments({ store, flags }: ChallengesOptions): SharedArguments {
  return { store: store === "store" ? [] : ["--store", store], args: flags.args };
}

/** Returns null after the last challenge. */
export function planNextStep(
  passed: Part,
  program: Pick<BuiltProgram, "entry" | "origin" | "path">,
  shared: SharedArguments,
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
  shared: SharedArguments,
  context: Surroundings,
): NextAction {
  const words = listStayArguments(passed, next, program, shared, context);
  return words === null ? planStart(next, program.path, context) : { kind: "stay", part: next, words };
}

/**
 * Returns the command-line options for running `next`. Returns null if this folder has no program for that
 * part.
 */
function listStayArguments(
  passed: Part,
  next: Part,
  { entry, origin }: Pick<BuiltProgram, "entry" | "origin">,
  { store, args }: SharedArguments,
  context: Surroundings,
): readonly string[] | null {
  const defaultProgram = findDefaultProgram(next, context);
  if (getWorkload(next) !== getWorkload(passed)) {
    // A project from `glomers new` serves only one workload. In another large project, let the next command search.
    if (defaultProgram === "not searched")
      return listTemplateFiles(context.directory).length > 0 ? null : store;
    return defaultProgram === null ? null : store;
  }

  const withoutProgram = [...store, ...prependTerminator(args)];
  const withProgram = [...toSubjectArguments(entry), ...store, ...prependTerminator(entry.args)];
  if (defaultProgram === "not searched") return withoutProgram;
  if (defaultProgram === null) return withProgram;
  if (defaultProgram === "unclear" || defaultProgram.entry.file !== entry.file) return store;
  // Omit `--bin` or `--module` if glomers already remembers this program. Passing the flag would save the
  // program for the next part too. We have already printed an undo command, and it would miss that new entry.
  const isRemembered =
    defaultProgram.origin === "remembered" && isDeepStrictEqual(defaultProgram.entry, entry);
  return origin === "named" && !isRemembered ? withProgram : withoutProgram;
}

function prependTerminator(programArgs: readonly string[]): readonly string[] {
  return programArgs.length > 0 ? ["--", ...programArgs] : [];
}

/**
 * Returns the program that `glomers challenges` would run for this part in this folder. Returns null if there
 * is none, or if it was guessed without any evidence. Does not search a large project, because that would
 * take too long for a mere suggestion.
 */
function findDefaultProgram(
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
export function planStart(part: Part, program: string, context: Surroundings): NextAction {
  const folder = locateNodeFolder(part, program, context);
  if (findTemplateLanguage(folder) !== null) return { kind: "enter", part, folder };
  const repository = findRepository(context.directory);
  if (repository !== null) {
    const found = findDefaultProgram(part, { ...context, directory: repository });
    if (found !== null && found !== "not searched") return { kind: "enter", part, folder: repository };
  }
  const { language: template } = identifyProgram(program);
  return template === null ? { kind: "name program", part } : { kind: "create", part, folder, template };
}
