/** Runs a command line in this process, which saves loading and warming up its code for each test. */
import { dirname, join, resolve } from "node:path";
import { returnToUserDirectory } from "@gossip-glomers/host/worker/scratch-directory";
import { splitAtTerminator } from "@gossip-glomers/runner/split-arguments";
import { runAndReport, runNestedCommand } from "../../src/commands/run-and-report.ts";
import type { Context, Output } from "../../src/terminal/context.ts";
import { readInputFile } from "../../src/terminal/input-file.ts";
import { Interruption } from "../../src/terminal/interruption.ts";
import { keepWorkersWarm } from "./warm-workers.ts";

const BIN = join(import.meta.dirname, "../../dist/bin.js");

keepWorkersWarm();

export interface CliResult {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

export async function runInProcess(
  overrides: Partial<Context> & Pick<Context, "env">,
  directory: string,
  args: readonly string[],
  terminal: Partial<Output> = {},
): Promise<CliResult> {
  const [argv, programArgs] = splitAtTerminator(args);
  const out: string[] = [];
  const err: string[] = [];
  const output: Output = {
    interactive: false,
    columns: 100,
    colours: false,
    status: () => {},
    clearScreen: () => {},
    print: (text) => out.push(`${text}\n`),
    printError: (text) => err.push(`${text}\n`),
    printWorkflowCommand: (command) => err.push(`${command}\n`),
    ...terminal,
  };
  const context: Context = {
    output,
    directory,
    version: "0.0.0",
    entryPoint: BIN,
    argv,
    programArgs,
    installDirectory: dirname(BIN),
    interruption: new Interruption(() => {}),
    runCommand: runNestedCommand,
    drawSeed: () => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0,
    readFile: (path) => readInputFile(resolve(directory, path)),
    ...overrides,
  };
  const code = await runAndReport(args, context).finally(returnToUserDirectory);
  return { code, out: out.join(""), err: err.join("") };
}
