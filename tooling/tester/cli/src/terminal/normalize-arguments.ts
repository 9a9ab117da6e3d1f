/**
 * Preprocesses the command-line arguments. Otherwise Commander would misread some arguments, or reject them
 * with an unhelpful error.
 */

import { OptionError } from "@gossip-glomers/engine/data";
import type { Command } from "commander";

/**
 * Returns the arguments that Commander should parse.
 *
 * @throws {OptionError} if a long option has a single hyphen, as is usual in Go programs. Commander would
 *   read `-workload echo` as `-w orkload`.
 */
export function normalizeArguments(program: Command, argv: readonly string[]): readonly string[] {
  const { command, depth } = findDeepestCommand(program, argv);
  const singleHyphen = argv.find((argument) =>
    command.options.some((option) => option.long === `-${argument.split("=")[0]}`),
  );
  if (singleHyphen !== undefined) {
    throw new OptionError(`glomers: ${singleHyphen} needs two hyphens. Did you mean -${singleHyphen}?`);
  }
  // Only a command with subcommands has `help`. In `new help`, it is the name of a folder.
  if (command.commands.length === 0) return argv;
  // Rewrite `help chek` to `chek`, so that Commander suggests `check` instead of printing the general help.
  const [first, topic] = argv.slice(depth);
  const isUnknownTopic =
    first === "help" && topic !== undefined && findSubcommand(command, topic) === undefined;
  return isUnknownTopic ? [...argv.slice(0, depth), topic] : argv;
}

/** Follows the leading arguments through nested commands. `maelstrom test …` has a depth of 2. */
function findDeepestCommand(program: Command, argv: readonly string[]): { command: Command; depth: number } {
  let command = program;
  let depth = 0;
  for (const argument of argv) {
    const subcommand = findSubcommand(command, argument);
    if (subcommand === undefined) break;
    command = subcommand;
    depth += 1;
  }
  return { command, depth };
}

function findSubcommand(command: Command, name: string): Command | undefined {
  return command.commands.find((subcommand) => subcommand.name() === name);
}
