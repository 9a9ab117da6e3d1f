/**
 * Plants each bug of system-bugs.ts, and measures the seeds and CPU time until a sweep with all faults finds it.
 *
 *     node bench/systems.ts [OPTIONS] [-- ARGUMENTS FOR THE SWEEP]
 *
 *     --system NAME, --bug NAME   select systems or bugs; both are repeatable
 *     --correct                   sweep the systems without bugs, and exit with 1 if a run fails
 *     --from 1,1001,2001          the starting seeds, with one sweep for each
 *     --cpu 20                    the CPU seconds that each sweep may use
 *     --bin FILE                  use this `bin.js` instead of this build's
 *     --against FILE              also use the `bin.js` of another build
 *     --shrink                    shrink each failure, and count its operations before the final phase
 *     --keep FOLDER               keep the programs, stores and output in a new subfolder of this folder
 *
 * Four bugs were not used to tune the sweep: ignores-writer-id, reuses-timestamp, forgets-view-change and
 * presumes-abort-early. Their results are the better guide to how a sweep does on a new system.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { CLI_BIN, shrinkLatestRun, sweepUntilFailure } from "./measure-search.ts";
import { type Bug, SYSTEMS, type System, writeSystem } from "./system-bugs.ts";

/** The number of seeds is so high that only a failure or the CPU limit ends a sweep. */
const SWEEP_ARGS = ["--jobs", "1", "--seeds", "100000"];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    system: { type: "string", multiple: true },
    bug: { type: "string", multiple: true },
    correct: { type: "boolean", default: false },
    from: { type: "string", default: "1,1001,2001" },
    cpu: { type: "string", default: "20" },
    bin: { type: "string", default: CLI_BIN },
    against: { type: "string" },
    shrink: { type: "boolean", default: false },
    keep: { type: "string" },
  },
});

/** Returns the items that an option names, or all items if the option is absent. */
function select<Item extends { name: string }>(option: "system" | "bug", items: readonly Item[]): Item[] {
  const names = items.map(({ name }) => name);
  const selected = values[option] ?? names;
  if (selected.some((name) => !names.includes(name)))
    throw new Error(`--${option} must be one of ${names.join(", ")}`);
  return items.filter(({ name }) => selected.includes(name));
}

const systems = select("system", SYSTEMS);
const bugs = select(
  "bug",
  systems.flatMap((system) => system.bugs),
);
const cpuLimitSeconds = Number(values.cpu);
if (!(cpuLimitSeconds > 0)) throw new Error("--cpu must be a positive number of seconds");
if (!/^\d+(,\d+)*$/.test(values.from)) throw new Error("--from must be a list of seeds, such as 1,1001");

interface Build {
  readonly name: string;
  readonly bin: string;
  sweeps: number;
  failures: number;
}

const builds: Build[] = [{ name: "bin", bin: values.bin, sweeps: 0, failures: 0 }];
if (values.against !== undefined)
  builds.push({ name: "against", bin: values.against, sweeps: 0, failures: 0 });

const parent = resolve(values.keep ?? tmpdir());
mkdirSync(parent, { recursive: true });
const scratch = mkdtempSync(join(parent, "glomers-systems-"));

function printRow(name: string, cells: readonly (string | number)[]): void {
  process.stdout.write(`${name.padEnd(28)}${cells.map((cell) => String(cell).padStart(13)).join("")}\n`);
}

/** Sweeps one program from each starting seed with each build, and prints a row per sweep. */
function measure(system: System, bug?: Bug): void {
  const { name } = bug ?? system;
  const program = writeSystem(system, join(scratch, name, "program"), bug);
  for (const from of values.from.split(",")) {
    for (const build of builds) {
      const store = join(scratch, name, `${build.name}-${from}`);
      const args = ["-w", system.workload, "--module", program, "--from", from, "--store", store];
      const sweep = sweepUntilFailure(build.bin, [...args, ...SWEEP_ARGS, ...positionals], cpuLimitSeconds);
      writeFileSync(`${store}.sweep.txt`, sweep.output);
      build.sweeps += 1;
      if (sweep.hasFailure) build.failures += 1;

      const seeds = sweep.hasFailure ? sweep.seeds : `not in ${sweep.seeds}`;
      const cells = [build.name, from, seeds, sweep.cpuSeconds.toFixed(1)];
      if (values.shrink && sweep.hasFailure) {
        // `shrink` takes -w only for a workload file.
        const shrink = shrinkLatestRun(
          build.bin,
          store,
          isAbsolute(system.workload) ? ["-w", system.workload] : [],
        );
        writeFileSync(`${store}.shrink.txt`, shrink.output);
        cells.push(shrink.operations, shrink.cpuSeconds.toFixed(1));
      }
      printRow(name, cells);
    }
  }
}

try {
  if (values.keep !== undefined) process.stdout.write(`Keeping the runs in ${scratch}\n`);
  const columns = ["build", "from", "seeds", "CPU s"];
  if (values.shrink) columns.push("operations", "shrink CPU s");
  printRow(values.correct ? "system" : "bug", columns);
  for (const system of systems) {
    if (values.correct) measure(system);
    else for (const bug of system.bugs.filter((bug) => bugs.includes(bug))) measure(system, bug);
  }
  for (const { name, failures, sweeps } of builds) {
    process.stdout.write(`${name}: ${failures} of ${sweeps} sweeps found a failure.\n`);
    if (values.correct && failures > 0) process.exitCode = 1;
  }
} finally {
  if (values.keep === undefined) rmSync(scratch, { recursive: true });
}
