/**
 * Measures what JavaScript costs in virtual time: messages per CPU-second in long runs, and runs per CPU-second
 * with three nodes and about five operations. Both figures come from sweeps, so they include checking each run.
 * They exclude the start of the command and its first seed.
 *
 *     node bench/run-cost.ts [--against CLONE_OR_COMMIT]
 *
 * Each build uses its own version of the library. For seeds per CPU minute, run `systems.ts --correct`.
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { exitCode } from "../src/terminal/exit-code.ts";
import { findOrBuild, OWN_BIN } from "./build-commit.ts";
import { runGlomers } from "./measure-search.ts";

interface Program {
  readonly name: string;
  readonly file: string;
  listArguments(rounds: number): readonly string[];
}

const PROGRAMS: readonly Program[] = [
  { name: "server", file: "chatter-server.mjs", listArguments: (rounds) => [`--rounds=${rounds}`] },
  { name: "server with a disk", file: "chatter-disk.mjs", listArguments: (rounds) => [`--rounds=${rounds}`] },
  { name: "plain program", file: "chatter.mjs", listArguments: (rounds) => [`${rounds}`, "1"] },
];

interface Load {
  readonly seeds: number;
  readonly rate: number;
  readonly seconds: number;
  /** In each round, a node sends two requests to `lin-kv`. */
  readonly rounds: number;
}

const LONG: Load = { seeds: 20, rate: 50, seconds: 10, rounds: 5 };
const TINY: Load = { seeds: 500, rate: 5, seconds: 1, rounds: 1 };

/** The expected number, since operations start at random times. */
const MESSAGES_PER_LONG_RUN = LONG.rate * LONG.seconds * (2 + 4 * LONG.rounds);

const SWEEP_ARGS = "sweep -w echo --jobs 1 --faults none --node-counts 3 --latencies 0 --recovery 0".split(
  " ",
);

function writeProject(folder: string, bin: string): void {
  cpSync(join(import.meta.dirname, "nodes"), folder, { recursive: true });
  const link = join(folder, "node_modules/@gossip-glomers/protocol");
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(dirname(bin), "../../../packages/protocol"), link);
}

function measureRunsPerSecond(bin: string, folder: string, program: Program, load: Load): number {
  function measureSweep(seeds: number): number {
    const { status, output, cpuSeconds } = runGlomers(bin, [
      ...SWEEP_ARGS,
      `--module=${join(folder, program.file)}`,
      `--store=${join(folder, "store")}`,
      `--seeds=${seeds}`,
      `--rate=${load.rate}`,
      `--time-limit=${load.seconds}`,
      "--",
      ...program.listArguments(load.rounds),
    ]);
    if (status !== exitCode.valid) throw new Error(`The sweep of ${program.file} failed:\n${output}`);
    return cpuSeconds;
  }
  // Take the faster of two starts, because the first may have to fill the caches.
  const startSeconds = Math.min(measureSweep(1), measureSweep(1));
  return load.seeds / (measureSweep(1 + load.seeds) - startSeconds);
}

function printRow(name: string, cells: readonly string[]): void {
  process.stdout.write(`${name.padEnd(20)}${cells.map((cell) => cell.padStart(14)).join("")}\n`);
}

const { values } = parseArgs({ options: { against: { type: "string" } } });
const scratch = mkdtempSync(join(tmpdir(), "glomers-run-cost-"));
try {
  const builds = new Map([["own", OWN_BIN]]);
  if (values.against !== undefined) builds.set("against", findOrBuild(values.against, scratch));
  for (const [name, bin] of builds) writeProject(join(scratch, name), bin);

  printRow("program", ["build", "messages/s", "tiny runs/s"]);
  for (const program of PROGRAMS) {
    for (const [name, bin] of builds) {
      const folder = join(scratch, name);
      const messages = MESSAGES_PER_LONG_RUN * measureRunsPerSecond(bin, folder, program, LONG);
      const tinyRuns = measureRunsPerSecond(bin, folder, program, TINY);
      printRow(program.name, [name, messages.toFixed(0), tinyRuns.toFixed(0)]);
    }
  }
} finally {
  rmSync(scratch, { recursive: true });
}
