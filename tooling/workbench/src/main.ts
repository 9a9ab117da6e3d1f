/** The shell around the workbench: gives it the process's arguments, streams, signals and random numbers. */

import { readFileSync, realpathSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { InvalidValue } from "@gossip-glomers/engine/data";
import manifest from "../package.json" with { type: "json" };
import type { Context } from "./cli/context.ts";
import { type ExitCode, exitCode } from "./cli/exit-code.ts";
import { processOutput } from "./cli/process-output.ts";
import { runProgram } from "./cli/program.ts";
import { splitAtTerminator } from "./cli/typed.ts";
import { Interruption } from "./run/interruption.ts";
import { findOwnName, setOwnName } from "./run/own-name.ts";

const output = processOutput(process.stdout, process.stderr);
const interruption = new Interruption(endAtOnce);
const argv = process.argv.slice(2);
const [typed, rest] = splitAtTerminator(argv);
const context: Context = {
  output,
  interruption,
  directory: process.cwd(),
  env: process.env,
  version: manifest.version,
  program: realpathSync(process.argv[1] ?? ""),
  typed,
  rest,
  home: fileURLToPath(new URL(".", import.meta.url)),
  drawSeed,
  readFile,
};

setOwnName(findOwnName(context.program, context.directory, process.env.PATH ?? ""));

// A reader that has left (`glomers test … | head`) must not turn a verdict into a crash. A full disk must not either, but whoever
// reads the file that has no verdict should know.
process.stdout.once("error", (error) => {
  if (!("code" in error && error.code === "EPIPE")) output.complain(`glomers: stdout: ${error.message}`);
  process.stdout.on("error", () => {});
});
// A terminal that is closed takes stderr with it. There is nobody left to tell; and an error here that nobody listens to is a
// crash, which is complained of on stderr, for ever.
process.stderr.on("error", () => {});
interruption.listen(process, (text) => output.complain(text));

/** Whether there is an exit code of our own. */
let isOver = false;
// A module that calls process.exit(0), or waits for what never comes, would end with the code of a valid run.
process.on("exit", () => {
  if (isOver) return;
  output.complain(
    "glomers: the process exited before there was a verdict, perhaps because a module called process.exit",
  );
  process.exitCode = exitCode.crashed;
});
process.exitCode = await main();
isOver = true;

async function main(): Promise<ExitCode> {
  try {
    return await runProgram(argv, context, (call) => call.run(context));
  } catch (error) {
    output.complain(`glomers: ${error instanceof Error ? error.message : String(error)}`);
    return interruption.cause?.code ?? exitCode.crashed;
  }
}

/** Short enough to be typed again. */
function drawSeed(): number {
  const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
  return seed;
}

function readFile(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw new InvalidValue(`Must be a readable file, but ${error instanceof Error ? error.message : path}`);
  }
}

function endAtOnce(code: ExitCode): void {
  isOver = true;
  process.exit(code);
}
