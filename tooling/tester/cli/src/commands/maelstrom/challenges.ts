/** `glomers maelstrom challenges`: runs the official challenges on Maelstrom. */

import { resolve } from "node:path";
import { PARTS, withoutVirtualTargets } from "@gossip-glomers/challenges";
import { flag, integerFrom, OptionError, option, textOption } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { resolveBin } from "@gossip-glomers/programs/resolve-executable";
import {
  renderParts,
  renderResults,
  renderResultsMarkdown,
  renderScreenSummary,
  resultsToJson,
} from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { prepareOutputFile, writeOutputFile } from "@gossip-glomers/runner/store/output-files";
import { prepareStore } from "@gossip-glomers/runner/store/prepare-store";
import { printExactJson } from "@gossip-glomers/trace";
import { listAssignments } from "../../challenges/assign/assign-programs.ts";
import { selectParts } from "../../challenges/assign/select-parts.ts";
import { describeSolutions, findSolutions } from "../../challenges/assign/solutions.ts";
import { usesShippedSolutions } from "../../challenges/assign/workspace.ts";
import { scheduleParts } from "../../challenges/run/schedule-parts.ts";
import { addUnsolvedParts, exitCodeForResults, tabulateParts } from "../../challenges/run/tabulate.ts";
import { getHostEnvironment, requireMaelstrom } from "../../maelstrom/requirements.ts";
import { type MaelstromTask, runPartOnMaelstrom } from "../../maelstrom/run-part.ts";
import { defineCommand } from "../../terminal/command.ts";
import { exitCode } from "../../terminal/exit-code.ts";

export const maelstromChallenges = defineCommand({
  description:
    "Runs the official Gossip Glomers challenges on the real Maelstrom, with the solutions in this workspace, and " +
    "checks the results against the official limits and this project's own targets.",
  operands: [["[parts...]", "parts of the challenges (2, 3d), or a package (broadcast); all by default"]],
  options: {
    list: flag({ flags: "--list", description: "print the table without running anything" }),
    solutions: flag({
      flags: "--solutions",
      description: "test the bundled solutions; for your own program, use `maelstrom test`",
    }),
    jobs: option({
      flags: "--jobs <n>",
      fallback: "1",
      parse: integerFrom(1),
      description: "maximum number of parts in parallel; each needs about two cores",
    }),
    store: textOption(
      "--store <dir>",
      "folder for stored runs, with a subfolder for each part",
      "store/maelstrom",
    ),
    json: textOption("--json <file>", "write the results to this file, as JSON"),
    summary: textOption("--summary <file>", "write the table to this file, as Markdown"),
  },
  help: `Examples:
  glomers maelstrom challenges                    every part that has a solution
  glomers maelstrom challenges 3d broadcast       one part; all parts of a package
  glomers maelstrom challenges 2 --summary summary.md --json results.json

Each part has a folder below --store, with Maelstrom's output in output.log and the run in store/latest.

Exit codes:
  0 every part met its limits and targets   1 a part failed
  2 a part was not judged, because the machine was too busy for it twice
  254 bad arguments, or Maelstrom or Java is missing   130, 143 interrupted`,
  read: ({ operands, values }) => ({ ids: selectParts(operands), ...values }),
  async run(options, context) {
    const { output, interruption, directory } = context;
    const parts = PARTS.filter(({ id }) => options.ids.includes(id));
    if (options.list) {
      output.print(renderParts(parts, output));
      return exitCode.valid;
    }
    if (!options.solutions && usesShippedSolutions(context)) {
      throw new OptionError(
        "This command would test the solutions that come with glomers, and not your code. Add --solutions for those.\n" +
          `For your program: ${getCliName()} maelstrom test ${parts[0]?.args} --bin FILE`,
      );
    }
    const jsonFile = prepareOutputFile("--json", options.json, directory);
    const summaryFile = prepareOutputFile("--summary", options.summary, directory);
    const table = await findSolutions(parts.map(withoutVirtualTargets), "bin", context);
    const solutions: MaelstromTask[] = [];
    for (const [part, choice] of table) {
      if (!("subject" in choice)) continue;
      const { file, args } = choice.subject;
      solutions.push({ part, file: await resolveBin(resolve(directory, file), directory), args });
    }
    const store = resolve(directory, options.store);
    if (solutions.length > 0) {
      await requireMaelstrom(getHostEnvironment(context));
      prepareStore(store, options.store);
    }

    output.print(describeSolutions(context));
    const display = {
      isSlow: true,
      isOverview: false,
      defersFailures: false,
      isOnlyPart: solutions.length === 1,
    };
    const scheduling = { jobs: options.jobs, isRealTime: true, display };
    const partResults = await scheduleParts(solutions, scheduling, context, (solution, slot) =>
      runPartOnMaelstrom(solution, store, context, slot),
    );
    const results = addUnsolvedParts(
      listAssignments(table).flatMap((assignment) => tabulateParts(assignment.parts, partResults)),
      table,
    );
    output.print(`\n${renderResults(results, output)}\n${renderScreenSummary(results)}`);
    const programs = Object.fromEntries(
      solutions.map(({ part, file }) => [part.id, displayPath(file, directory)]),
    );
    if (jsonFile !== null)
      writeOutputFile(jsonFile, `${printExactJson({ ...resultsToJson(results), programs })}\n`);
    if (summaryFile !== null) {
      writeOutputFile(summaryFile, renderResultsMarkdown("Gossip Glomers on Maelstrom", results, programs));
    }
    return interruption.cause?.code ?? exitCodeForResults(results);
  },
});
