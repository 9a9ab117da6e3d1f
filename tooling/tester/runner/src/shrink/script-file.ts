/** Moves a long script out of a run's replay command, and into a file in the run's folder. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  buildRepeatCommand,
  formatScript,
  type TestOptions,
  toTestArguments,
  withoutIneffectiveOptions,
} from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { getCliName } from "../cli-name.ts";
import type { CompletedRun } from "../run/run-test.ts";

const SCRIPT_FILE = "script.txt";

/** A command up to this length fits on one report line, so its script stays inline. */
const MAX_COMMAND_CHARS = 120;

/** A longer script would push the report off the screen. */
const MAX_QUOTED_LINES = 15;

/** Returns the lines that show a script in a report, or none if it is too long. */
export function quoteScript({ script, nodes }: TestOptions): readonly string[] {
  const lines = script === null ? [] : formatScript(script, nodes);
  if (lines.length === 0 || lines.length > MAX_QUOTED_LINES) return [];
  return ["", ...lines.map((line) => `  ${line}`)];
}

/**
 * Returns the replay command for a stored run. If the command is too long, tries to move its script into a
 * file.
 *
 * @param directory - the directory in which the user will run the command
 * @param program - the prefix of `again` that invokes `glomers`
 */
export function shortenReplayCommand(
  { options, seed, again }: Pick<CompletedRun, "options" | "seed" | "again">,
  folder: string,
  directory: string,
  program: string = getCliName(),
): string {
  if (options.script === null || again.length <= MAX_COMMAND_CHARS) return again;
  const file = join(folder, SCRIPT_FILE);
  const testArguments = withoutIneffectiveOptions(toTestArguments({ ...options, script: null }), options);
  const argv = ["test", ...testArguments, "--script", displayPath(file, directory)];
  const command = buildRepeatCommand(argv, options.subject.args, seed, program);
  if (command.length >= again.length) return again;
  writeFileSync(file, `${formatScript(options.script, options.nodes).join("\n")}\n`);
  return command;
}
