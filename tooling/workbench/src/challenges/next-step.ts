/** The path through the challenges: which row follows which, and the command that leads there. */
import { dirname, join, relative, resolve } from "node:path";
import { CHALLENGES, type Challenge, shellQuote } from "@gossip-glomers/engine";
import { detectCliName, getCliName } from "../cli/cli-name.ts";
import type { Context } from "../cli/context.ts";
import { getWorkload } from "./challenge-options.ts";
import { findFolderNode, identifyProgram } from "./folder-node.ts";

/** The official rows, in the order of the challenges' pages. */
const PATH = CHALLENGES.filter(({ limit }) => limit !== null);

export function findFirstRow(workload: string): Challenge | undefined {
  return PATH.find((row) => getWorkload(row) === workload);
}

/** `challenge 3b, broadcast on five nodes: https://fly.io/dist-sys/3b/` */
export function introduceRow({ id, what }: Challenge): string {
  return `challenge ${id}, ${what}: https://fly.io/dist-sys/${id}/`;
}

/**
 * Returns the command that runs a row in a node's folder. It watches for changes in a terminal, but not in a
 * pipe, whose reader waits for the command to end.
 *
 * @param folder - as the user would type it
 */
export function buildLoopCommand(row: Challenge, folder: string, context: Context): string {
  const cliName = getCliNameIn(resolve(context.directory, folder), context);
  // cd would take a leading hyphen for an option.
  const target = folder.startsWith("-") ? `./${folder}` : folder;
  return `cd ${shellQuote(target)} && ${cliName} challenges ${row.id}${formatWatchFlag(context)}`;
}

/** `npx glomers` and a relative path work only in some folders. */
export function getCliNameIn(folder: string, { entryPoint, env }: Context): string {
  return getCliName() === "glomers" ? "glomers" : detectCliName(entryPoint, folder, env.PATH ?? "");
}

function formatWatchFlag({ output }: Context): string {
  return output.interactive ? " --watch" : "";
}

export interface NextStep {
  readonly text: string;
  readonly command: string | null;
}

/**
 * @param program - the absolute path of the program that has passed
 * @param programWords - the words of the command line that name it and its store; empty in its own folder
 */
export function planNextStep(
  passed: Challenge,
  program: string,
  programWords: readonly string[],
  context: Context,
): NextStep {
  const officialId = passed.id.replace("+f", "");
  const next = PATH[PATH.findIndex(({ id }) => id === officialId) + 1];
  if (next === undefined) return { text: "That was the last challenge.", command: null };
  const text = `Next is ${introduceRow(next)}`;
  if (getWorkload(next) !== getWorkload(passed))
    return { text, command: buildStartCommand(next, program, context) };
  const words = programWords.map((word) => ` ${shellQuote(word)}`).join("");
  return { text, command: `${getCliName()} challenges ${next.id}${formatWatchFlag(context)}${words}` };
}

/** Another workload needs a new node, which goes beside the old one. */
function buildStartCommand(row: Challenge, program: string, context: Context): string {
  const { language, folder: oldFolder } = identifyProgram(program);
  if (language === null) return `${getCliName()} challenges ${row.id} --bin YOUR_PROGRAM`;
  const path = join(oldFolder === null ? context.directory : dirname(oldFolder), row.challenge);
  const folder = relative(context.directory, path) || ".";
  if (findFolderNode(path) !== null) return buildLoopCommand(row, folder, context);
  return `${getCliName()} new ${shellQuote(folder)} --lang ${language} -w ${getWorkload(row)} --empty`;
}
