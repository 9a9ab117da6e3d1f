/** `glomers shrink`: makes a run that failed small, and keeps what is left of it. */

import { writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { option, positiveNumber, textOption } from "@gossip-glomers/engine";
import { command } from "../cli/command.ts";
import type { Context } from "../cli/context.ts";
import { codeOf, exitCode } from "../cli/exit-code.ts";
import { displayed } from "../files.ts";
import { printRun } from "../report/print-run.ts";
import { storeRun } from "../run/run-and-store.ts";
import { type RunResult, type RunSetup, runCase } from "../run/run-case.ts";
import { FINAL_REPEATS } from "../shrink/real-time.ts";
import { shrink as simplest, sizeOf, sizeText } from "../shrink/shrink.ts";
import { storedCase } from "../shrink/stored-case.ts";
import { Trials } from "../shrink/trials.ts";
import { resolveSubject } from "../subject/resolve-subject.ts";
import { causeOf } from "../sweep/cause.ts";
import { noteFailure } from "./failures.ts";

export const shrink = command({
  description:
    "Repeats a failing run with fewer nodes, operations and faults, as long as it fails for the same cause. Stores the smallest " +
    "run, and a test that fails until the bug is fixed.",
  operands: [["<run>", "folder of a run, such as store/latest, or the seed of a run in the store"]],
  options: {
    budgetSeconds: option({
      flags: "--budget <s>",
      parse: positiveNumber,
      description: "time limit in seconds; 30 by default, 120 in real time",
    }),
    store: textOption("--store <dir>", "where runs are kept", "store"),
  },
  help: `Examples:
  glomers shrink store/latest       the last run
  glomers shrink 17                 the run of seed 17 from a sweep

Exit codes:
  those of the small run; 0 if the run does not fail`,
  read: ({ operands: [run = ""], values }) => ({ run, ...values }),
  async run(options, context) {
    const { output, directory, interruption, readFile } = context;
    const stored = storedCase(options.run, options.store, directory, readFile);
    const subject = await resolveSubject(stored.options.subject, directory);
    const setup = { subject, signal: interruption.signal };
    // In real time what failed once does not always.
    const isReal = subject.kind === "bin";
    let found: RunResult | undefined;
    for (let round = 0; round < (isReal ? 3 : 1) && found === undefined; round += 1) {
      const copies = Array.from({ length: isReal ? 8 : 1 }, () => runCase(stored, setup));
      found = (await Promise.all(copies)).find(({ ending }) => causeOf(ending) !== null);
    }
    if (found === undefined) {
      output.print("The run does not fail, so there is nothing to shrink.");
      return interruption.cause?.code ?? exitCode.valid;
    }
    const budgetMs = (options.budgetSeconds ?? (isReal ? 120 : 30)) * 1000;
    const small = await shrinkAndReport(found, setup, budgetMs, resolve(directory, options.store), context);
    return interruption.cause?.code ?? codeOf(small.ending);
  },
});

/**
 * Makes a failure small, keeps what is left with its page and a test, and tells it.
 *
 * @param root - the folder under which runs are kept
 */
export async function shrinkAndReport(
  found: RunResult,
  setup: RunSetup,
  budgetMs: number,
  root: string,
  context: Context,
): Promise<RunResult> {
  const { output, directory, version } = context;
  // In real time what was found has still to be repeated when the search is over.
  const trials = new Trials(found, setup, budgetMs * (setup.subject.kind === "bin" ? 0.6 : 1));
  const { ran: small, failures } = await simplest(found, trials);
  const { ending, again, options } = small;
  const folder = storeRun(small, { root, version });
  if (ending.kind === "judged" && found.ending.kind === "judged") {
    const headline = ending.judged.findings[0]?.story.headline ?? "";
    const size = sizeText(sizeOf(ending.judged.run, options));
    noteFailure(folder, { workload: options.workload, cause: causeOf(ending) ?? "", headline, size, again });
    // No test runner takes a file of this name for one of the project's own tests.
    const test = join(folder, "bug.mjs");
    const runs = failures === null ? 1 : runsFor(failures / FINAL_REPEATS);
    writeFileSync(test, testFile(again, headline, relative(folder, directory), runs));
    output.print(
      (small === found
        ? `Seed ${found.seed} cannot be shrunk further (${trials.count} runs): ${size}.\n`
        : `Shrunk seed ${found.seed} in ${trials.count} runs: ${size}.\n` +
          `Before: ${sizeText(sizeOf(found.ending.judged.run, found.options))}.\n`) +
        (failures === null ? "" : `It fails in ${failures} of ${FINAL_REPEATS} runs.\n`) +
        `This test fails until the bug is fixed: node ${displayed(test, directory)}\n`,
    );
  }
  printRun(small, folder, context);
  return small;
}

/** So many that hardly ever all of them pass while the bug is there: one time in a thousand, if the share that fails is right. */
function runsFor(share: number): number {
  return Math.ceil(Math.log(0.001) / Math.log(1 - Math.min(0.9, Math.max(0.2, share))));
}

/**
 * A run as a test of one's own: it fails until the bug is fixed, and then keeps it from coming back. It is one of `node:test`, which every machine
 * has that runs this program.
 *
 * @param command - that repeats the run
 * @param name - of the test: what a client suffered
 * @param directory - where the command runs, from the file
 */
function testFile(command: string, name: string, directory: string, runs: number): string {
  return `import { exec } from "node:child_process";
import test from "node:test";
import { promisify } from "node:util";

const command = ${JSON.stringify(command)};
const cwd = new URL(${JSON.stringify(`${directory}/`)}, import.meta.url);

test(${JSON.stringify(name)}, { timeout: 300_000 }, async () => {
  // In real time a bug does not occur in every run.
  const runs = Array.from({ length: ${runs} }, () => promisify(exec)(command, { cwd }));
  for (const { reason } of await Promise.allSettled(runs)) {
    if (reason) throw new Error(reason.stdout || reason.message);
  }
});
`;
}
