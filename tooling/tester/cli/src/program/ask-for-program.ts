/**
 * Asks the user which program to test. Shows a menu in a terminal, and otherwise prints a command for each
 * candidate.
 */
import { OptionError, type Subject, shellQuote, toSubjectArguments } from "@gossip-glomers/engine";
import {
  applyFlags,
  type ChosenProgram,
  NO_FLAGS,
  type NoChoice,
  type ProgramFlags,
} from "@gossip-glomers/programs/find/choose-program";
import { CONFIG_FILE } from "@gossip-glomers/programs/find/config/config";
import { formatEntry } from "@gossip-glomers/programs/find/config/write-config";
import { selectLaunch } from "@gossip-glomers/programs/find/discovery/candidate";
import { isNamedForGoal, type RankedProgram } from "@gossip-glomers/programs/find/discovery/rank-programs";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import type { Context } from "../terminal/context.ts";
import { describeEvidence, formatSubject } from "./describe-program.ts";

const MAX_LISTED_PROGRAMS = 20;

const EXAMPLE: Subject = { kind: "bin", file: "java -jar node.jar", build: "make", args: [] };

/** The command line that each suggestion extends. */
export type Command = Pick<Context, "argv" | "programArgs">;

/** Returns null if there is no terminal or no candidate, or if the user picks none. */
export async function pickProgram(
  question: string,
  choice: NoChoice,
  flags: ProgramFlags,
  { select }: Pick<Context, "select">,
): Promise<ChosenProgram | null> {
  const offered = listOffers(choice).slice(0, MAX_LISTED_PROGRAMS);
  if (select === undefined || offered.length === 0) return null;
  const programs = offered.map(({ candidate, args }) =>
    applyFlags(selectLaunch(candidate, flags.build), args, flags),
  );
  const labels = programs.map(({ entry }, index) => {
    const evidence = offered[index]?.evidence ?? null;
    return escapeControls(
      formatSubject(entry) + (evidence === null ? "" : `   (${describeEvidence(evidence)})`),
    );
  });
  const program = programs[await select(question, [...labels, "none of these"])];
  return program === undefined ? null : { ...program, origin: "named", guess: null };
}

/**
 * Lists the programs to offer the user. If the folder contains nodes, a program that does not look like a
 * node is offered only if it has supporting evidence or a matching name.
 */
function listOffers({ ranked, contenders }: NoChoice): readonly RankedProgram[] {
  if (contenders.length > 0) return contenders;
  const hasNodes = ranked.some(({ candidate }) => candidate.isNode);
  return ranked.filter(
    (program) =>
      program.candidate.isNode || !hasNodes || program.evidence !== null || isNamedForGoal(program),
  );
}

/** @param problem - the first sentence of the message */
export function createNoChoiceError(problem: string, choice: NoChoice, command: Command): OptionError {
  const commands = listProgramCommands(choice, command);
  const lines = [problem];
  if (commands.length > 0) lines.push("Programs found, most likely first:", ...commands);
  lines.push(
    `${commands.length > 0 ? "For any other" : "For a program in any language"}, give its executable or its command line, and its build command if it has one:`,
    `  ${formatCommand(EXAMPLE, command)}`,
  );
  return new OptionError(lines.join("\n"));
}

/** Suggests an indented `glomers.json` line for the most likely program. Falls back to a generic example. */
export function suggestEntry(key: string, choice: NoChoice): string {
  const best = listOffers(choice).find(({ evidence }) => evidence !== null);
  const entry = best === undefined ? EXAMPLE : applyFlags(best.candidate.launch, best.args, NO_FLAGS).entry;
  return `  ${formatEntry(key, entry)},`;
}

/**
 * Returns the sentence that introduces a suggested `glomers.json` entry. If the file does not exist yet,
 * suggests `--save` first, because creating the file turns off auto-detection for every part.
 */
export function introduceEntries(hasConfig: boolean): string {
  const addition = `add a line like this to "parts" in ${CONFIG_FILE}:`;
  return hasConfig
    ? `To name a part's program, ${addition}`
    : `Or run ${getCliName()} challenges --save, and ${addition}`;
}

/**
 * The rules for a `glomers.json` entry. We print them because users copy commands from a Makefile or README,
 * and expect them to run in a shell in the project folder.
 */
export const ENTRY_RULES = [
  'An entry may also have "args": ["-v"] and "env": { "NAME": "value" }.',
  "Entries do not run in a shell: for &&, cd or $, write sh -c '…'.",
  'If "bin" is a command line, it runs in this folder. A single file runs in a temporary folder.',
].join("\n");

/** Returns an indented command for each program on offer. */
export function listProgramCommands(choice: NoChoice, command: Command): readonly string[] {
  const offered = listOffers(choice);
  const lines = offered
    .slice(0, MAX_LISTED_PROGRAMS)
    .map(({ candidate, args }) => `  ${formatCommand({ ...candidate.launch.options, args }, command)}`);
  if (offered.length > lines.length) lines.push(`  and ${offered.length - lines.length} more`);
  return lines;
}

/**
 * Formats the command that tests a program. The user's `--build`, `--env` and arguments override the
 * program's defaults.
 */
export function formatCommand(
  { kind, file, build, args, env = {} }: Subject,
  { argv, programArgs }: Command,
): string {
  const hasBuild = argv.some((word) => /^--build(=|$)/.test(word));
  const isGiven = (name: string): boolean =>
    argv.some((word) => word.replace(/^--env=/, "").startsWith(`${name}=`));
  const ownEnv = Object.fromEntries(Object.entries(env).filter(([name]) => !isGiven(name)));
  const words = [
    ...argv,
    ...toSubjectArguments({ kind, file, env: ownEnv, ...(build !== undefined && !hasBuild && { build }) }),
  ];
  const finalArgs = programArgs.length > 0 ? programArgs : args;
  if (finalArgs.length > 0) words.push("--", ...finalArgs);
  return [getCliName(), ...words.map(shellQuote)].join(" ");
}
