/** `glomers maelstrom test`: runs Maelstrom's `test`, then checks its runs with our own checkers, too. */

import { resolve } from "node:path";
import { flag, OptionError, shellQuote, textOption } from "@gossip-glomers/engine";
import { readSettings } from "@gossip-glomers/engine/stored";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { type CommandLine, LaunchError } from "@gossip-glomers/maelstrom";
import { resolveBin } from "@gossip-glomers/programs/resolve-executable";
import { fenceMarkdown } from "@gossip-glomers/report/terminal";
import {
  type OutputFile,
  prepareOutputFile,
  writeOutputFile,
} from "@gossip-glomers/runner/store/output-files";
import { prepareStore } from "@gossip-glomers/runner/store/prepare-store";
import { flagValue } from "@gossip-glomers/trace";
import { type Recheck, recheck, renderRecheck } from "../../maelstrom/recheck.ts";
import { getHostEnvironment, requireMaelstrom } from "../../maelstrom/requirements.ts";
import {
  type MaelstromResult,
  moveLogToRun,
  prepareTemporaryLog,
  runMaelstrom,
} from "../../maelstrom/run-maelstrom.ts";
import {
  exitCodeForMaelstrom,
  readMaelstromVerdict,
  renderMaelstromVerdict,
} from "../../maelstrom/verdict.ts";
import { defineCommand } from "../../terminal/command.ts";
import { exitCode } from "../../terminal/exit-code.ts";

const OWN_OPTIONS_GROUP = "Options added by glomers:";

export const maelstromTest = defineCommand({
  description:
    "Runs Maelstrom's test command and passes all other options to it. In addition to its verdict, shows " +
    "what Maelstrom does not report: nodes that it stopped reading, why it crashed, and partitions without effect. " +
    "Arguments after -- are passed to the program.",
  usage: "--bin FILE -w WORKLOAD [Maelstrom's options] [-- ARGUMENTS]",
  extraArguments: "pass-to-maelstrom",
  options: {
    store: {
      ...textOption("--store <dir>", "folder for Maelstrom's runs", "store"),
      group: OWN_OPTIONS_GROUP,
    },
    verbose: flag({
      group: OWN_OPTIONS_GROUP,
      flags: "--verbose",
      description: "print Maelstrom's full output, not only the progress",
    }),
    summary: {
      ...textOption("--summary <file>", "write a summary to this file, as Markdown"),
      group: OWN_OPTIONS_GROUP,
    },
  },
  help: `Examples:
  glomers maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10
  glomers maelstrom test -w broadcast --bin ./node --node-count 5 --time-limit 20 --rate 10 --nemesis partition
  glomers maelstrom test --verbose -w echo --bin ./node.sh -- --flag    pass --flag to node.sh
  glomers maelstrom test --summary summary.md -w echo --bin ./echo.py   for the page of a CI job

Maelstrom's full output is in output.log, in the folder of the run.

Exit codes, Maelstrom's own:
  0 valid   1 invalid   2 unknown   255 the test crashed, or a node exited
  254 bad arguments, or Maelstrom, Java, the program or a writable store is missing   130, 143 interrupted`,
  read: ({ operands, programArgs, values }) => ({ line: { flags: operands, rest: programArgs }, ...values }),
  async run(options, context) {
    const { line, verbose } = options;
    const { output, interruption, directory, env } = context;
    const installation = await requireMaelstrom(getHostEnvironment(context));
    const binOption = flagValue(line.flags, ["--bin"]);
    if (binOption === null) throw new OptionError("Expected a --bin BINARY to test");
    const bin = await resolveBin(binOption, directory);
    const store = resolve(directory, options.store);
    prepareStore(store, options.store);
    const summaryFile = prepareOutputFile("--summary", options.summary, directory);
    const outputFile = prepareTemporaryLog(store, new Date());

    let result: MaelstromResult;
    try {
      result = await runMaelstrom({
        installation,
        line,
        bin,
        directory,
        store,
        outputFile,
        env,
        signal: interruption.signal,
        onLine: (text) => {
          if (verbose) output.print(text);
        },
        onProgress: (text, isNewStage) => {
          if (verbose) return;
          if (output.interactive) output.status(`Maelstrom   ${text}`);
          else if (isNewStage) output.print(`Maelstrom   ${text}`);
        },
      });
    } catch (error) {
      if (!(error instanceof LaunchError)) throw error;
      output.printError(error.message);
      writeSummary(summaryFile, line, error.message);
      return exitCode.crashed;
    }
    output.status(null);

    const log = displayPath(moveLogToRun(outputFile, result.folders), directory);
    const footer = `Time     ${(result.tookMs / 1000).toFixed(1)} s\nOutput   ${log}`;
    if (interruption.cause !== null) {
      const verdict = `UNKNOWN  Maelstrom was ${interruption.cause.reason}; it and its nodes are stopped.`;
      output.print(`${verdict}\n\n${footer}`);
      writeSummary(summaryFile, line, verdict);
      return interruption.cause.code;
    }
    const runs = result.folders.map((folder) => recheck(folder, readSettings(line.flags)));
    const renderAs = (colours: boolean): string => renderReport(result, runs, { store, directory, colours });
    output.print(`${renderAs(output.colours)}\n\n${footer}`);
    writeSummary(summaryFile, line, renderAs(false));
    return exitCodeForMaelstrom(result.exit);
  },
});

/** Renders Maelstrom's verdict, followed by our own check of each run. */
function renderReport(
  result: MaelstromResult,
  runs: readonly Recheck[],
  {
    store,
    directory,
    colours,
  }: { readonly store: string; readonly directory: string; readonly colours: boolean },
): string {
  const paragraphs = [renderMaelstromVerdict(result, runs.at(-1) ?? null, colours)];
  for (const run of runs) paragraphs.push(renderRecheck(run, directory, { colours }));
  // This happens if the launcher is not really Maelstrom, or if the store was emptied during the run.
  if (runs.length === 0 && readMaelstromVerdict(result.exit) !== null) {
    paragraphs.push(
      `Stored   nothing: Maelstrom has left no run in ${store}, so its word is all there is; see its output`,
    );
  }
  return paragraphs.join("\n\n");
}

/** Writes the command and its report as Markdown, if `--summary` was given. */
function writeSummary(file: OutputFile | null, line: CommandLine, report: string): void {
  if (file === null) return;
  const args = ["maelstrom", "test", ...line.flags];
  if (line.rest.length > 0) args.push("--", ...line.rest);
  const command = args.map(shellQuote).join(" ");
  writeOutputFile(file, `### Maelstrom\n\n${fenceMarkdown(command)}\n\n${fenceMarkdown(report)}\n`);
}
