/** Rejects arguments that belong to no option, with a guess at what the user meant. */

import { PART_IDS } from "@gossip-glomers/challenges";
import { OptionError, shellQuote } from "@gossip-glomers/engine/data";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import type { Command } from "commander";

/** Returns the line that follows an error in the command line. */
export function getHelpHint(): string {
  return `Run ${getCliName()} --help, or ${getCliName()} COMMAND --help, for the available commands and options.`;
}

/**
 * Suggests a command for a misplaced challenge (`3a`, `3`) or for Maelstrom's `analyze`. Returns null for
 * any other argument.
 *
 * @param subjectOption - the `--bin` or `--module` option to show in the suggestion
 */
export function suggestCommand(
  argument: string | undefined,
  subjectOption = "--bin ./my-node",
): string | null {
  if (argument === "analyze") {
    return `Maelstrom's analyze is called check here: ${getCliName()} check store/latest`;
  }
  const isChallenge = PART_IDS.some((id) => id === argument || String(Number.parseInt(id, 10)) === argument);
  return isChallenge ? `Did you mean ${getCliName()} challenges ${argument} ${subjectOption}?` : null;
}

/**
 * Returns the operands for the node's program, as in Maelstrom: `--bin /usr/bin/python3 echo.py`.
 *
 * @param argv - the arguments before `--`
 * @throws {OptionError} if the operands are probably a mistake
 */
export function readProgramOperands(command: Command, argv: readonly string[]): readonly string[] {
  const [first] = command.args;
  if (first === undefined) return [];
  const advice =
    adviseOnTypographicDash(command, argv) ??
    adviseOnChallengeId(command, first) ??
    adviseOnMissingBin(command, first);
  if (advice === null) return command.args;
  throw new OptionError(`glomers: ${first} does not belong to an option. ${advice}`);
}

/**
 * Makes a command reject all operands. Commander's own "Expected 0 arguments but got 1" would not tell the
 * user that `doctor ./echo.py` lacks a `--bin`.
 *
 * @param argv - the arguments before `--`
 */
export function rejectOperands(command: Command, argv: readonly string[]): void {
  command.allowExcessArguments().hook("preAction", () => {
    const [first] = command.args;
    if (first === undefined) return;
    const advice =
      adviseOnTypographicDash(command, argv) ??
      adviseOnMissingBin(command, first) ??
      adviseInGeneral(command);
    throw new OptionError(
      `glomers: too many arguments for '${command.name()}': ${first} does not belong to an option. ${advice}\n${getHelpHint()}`,
    );
  });
}

/**
 * Makes a command reject arguments after `--`, unless it has a program to pass them to. Users of npm write
 * `challenges -- 3d` out of habit, and ignoring the `3d` would run all challenges.
 *
 * @param hasProgram - is called once the options are parsed
 */
export function rejectProgramArgs(
  command: Command,
  programArgs: readonly string[],
  hasProgram: () => boolean,
): void {
  command.hook("preAction", () => {
    if (programArgs.length === 0 || hasProgram()) return;
    throw createProgramArgsError(command.name(), programArgs);
  });
}

export function createProgramArgsError(command: string, programArgs: readonly string[]): OptionError {
  let message = `glomers: '${command}' does not accept arguments after --: ${programArgs.join(" ")}. Remove the --`;
  if (command === "challenges") {
    message += ` if these are parts. To pass arguments to a part's program, set them in its package.json (see ${getCliName()} challenges --help)`;
  }
  return new OptionError(message);
}

/**
 * Catches the mistake `test 3a --bin node.py`. Maelstrom would pass `3a` to the program and run lin-kv for a
 * minute.
 */
function adviseOnChallengeId(command: Command, operand: string): string | null {
  const kind = command.getOptionValue("module") === undefined ? "bin" : "module";
  const file: unknown = command.getOptionValue(kind);
  const subjectOption = typeof file === "string" ? `--${kind} ${shellQuote(file)}` : undefined;
  const suggestion = suggestCommand(operand, subjectOption);
  return suggestion === null ? null : `${suggestion} Arguments for your program go after --.`;
}

/**
 * Catches an option with a typographic dash, such as `–-nemesis partition`. Web pages and editors introduce
 * these dashes. Maelstrom would pass the argument to the program, and silently run without partitions.
 */
function adviseOnTypographicDash({ options }: Command, argv: readonly string[]): string | null {
  const misspelt = argv.find((argument) => /^-?[\u2010-\u2015\u2212]/.test(argument));
  if (misspelt === undefined) return null;
  const corrected = `--${misspelt.replace(/^[-\u2010-\u2015\u2212]+/, "")}`;
  const isKnown = options.some(({ long }) => long === corrected.split("=")[0]);
  const remedy = isKnown ? `Type ${corrected}` : "Start options with two hyphens";
  return `It starts with a typographic dash, probably copied from a web page. Maelstrom would pass it to the program and ignore the option. ${remedy}.`;
}

function adviseOnMissingBin(command: Command, operand: string): string | null {
  const takesBin = command.options.some(({ long, hidden }) => long === "--bin" && !hidden);
  const hasProgram = ["bin", "module"].some((name) => command.getOptionValue(name) !== undefined);
  return takesBin && !hasProgram ? `If it is your program, use --bin ${operand}` : null;
}

function adviseInGeneral(command: Command): string {
  const takesProgram = command.options.some(({ long }) => long === "--bin" || long === "--module");
  return takesProgram
    ? "To pass arguments to the program, put them after --"
    : `Options start with two hyphens; ${command.name()} takes no other arguments`;
}
