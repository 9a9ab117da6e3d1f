/**
 * Measures how CPU time and peak memory grow with the input, for every command, every workload's checker and
 * the test kit. Ten times the input should cost about ten times as much.
 *
 *     node bench/growth.ts [--rows REGEXP] [--seconds 30] [--megabytes 4000] [--scale 1] [--keep FOLDER] [--list]
 *
 * Each row runs as a whole process at three sizes: its own, a tenth and a thousandth. The last is the baseline,
 * which is subtracted from the other two, so that start-up cannot hide growth. A difference too small to measure
 * counts as 0.1 s or 20 MB. Linear growth often shows as less than 10, because V8 compiles the code during the
 * smaller run too.
 *
 * The benchmark fails if a ratio exceeds 15, if a process exceeds `--seconds` of CPU time or `--megabytes` of
 * memory, or if a command ends with the wrong exit code. A search may instead give up within its budget, and its
 * row then says so. `--scale` multiplies every size. `--keep` keeps the inputs and outputs, for a profiler.
 *
 * These commands have no row:
 * - `new`, `workloads`, `demo` and `help` write fixed text, or run fixed examples.
 * - `play` serves a fixed page. The runs that it starts are those of `test`.
 * - `maelstrom` spends its time in Maelstrom. It then reads the stored run, as `check` does.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { exitCode } from "../src/terminal/exit-code.ts";
import { COMMAND_ROWS } from "./growth/command-rows.ts";
import { HISTORY_ROWS } from "./growth/history-rows.ts";
import { createEnvironment, type Row } from "./growth/row.ts";
import { formatUsage, REPORT_USAGE, readUsage, type Usage } from "./measure-usage.ts";

const NAME_WIDTH = 55;
const MAX_RATIO = 15;
const RESOLUTION: Usage = { cpuSeconds: 0.1, peakMegabytes: 20 };

const { values: options } = parseArgs({
  options: {
    rows: { type: "string", default: "" },
    seconds: { type: "string", default: "30" },
    megabytes: { type: "string", default: "4000" },
    scale: { type: "string", default: "1" },
    keep: { type: "string" },
    list: { type: "boolean", default: false },
  },
});
const cpuLimitSeconds = Math.ceil(parsePositive(options.seconds));
const memoryLimitKilobytes = Math.ceil(parsePositive(options.megabytes) * 1000);
const scale = parsePositive(options.scale);

function parsePositive(text: string): number {
  if (Number(text) > 0) return Number(text);
  throw new Error(`Expected a positive number, got ${text}`);
}

interface Measurement {
  /** Null if the process exceeded a limit. */
  readonly usage: Usage | null;
  readonly status: number | null;
}

async function measure(row: Row, size: number, scratch: string): Promise<Measurement> {
  const folder = join(scratch, `${row.name.replaceAll(/\W+/g, "-")}-${size}`);
  rmSync(folder, { recursive: true, force: true });
  const project = join(folder, "project");
  mkdirSync(project, { recursive: true });
  const args = row.prepare(project, size);
  const usageFile = join(folder, "usage");
  writeFileSync(usageFile, "");
  const limited = `ulimit -t ${cpuLimitSeconds}; ulimit -d ${memoryLimitKilobytes}; ulimit -c 0; exec "$@" 2>&1`;
  const child = spawn("sh", ["-c", limited, "sh", process.execPath, "--import", REPORT_USAGE, ...args], {
    cwd: project,
    env: { ...createEnvironment(project), USAGE_FILE: usageFile },
    stdio: ["ignore", "pipe", "inherit"],
  });
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text) => {
    output += text;
  });
  await Promise.all([once(child, "close"), row.interact?.(child)]);
  const usage = readUsage(usageFile);
  if (options.keep === undefined) rmSync(folder, { recursive: true });
  else writeFileSync(join(folder, "output"), `${args.join(" ")}\n${output}`);
  return { usage, status: child.exitCode };
}

/** Measures a row, prints it, and returns whether it passed. */
async function reportRow(row: Row, scratch: string): Promise<boolean> {
  const size = Math.ceil(row.size * scale);
  process.stdout.write(`${row.name.padEnd(NAME_WIDTH)}${String(size).padStart(7)}`);
  const baseline = await measure(row, Math.ceil(size / 1000), scratch);
  const small = await measure(row, Math.ceil(size / 10), scratch);
  const large = small.usage === null ? small : await measure(row, size, scratch);
  for (const { usage } of [baseline, small, large])
    if (usage !== null) process.stdout.write(formatUsage(usage));
  if (baseline.usage === null || small.usage === null || large.usage === null) {
    process.stdout.write("  FAILED: over the limit of time or memory\n");
    return false;
  }
  const ratios: number[] = [];
  for (const resource of ["cpuSeconds", "peakMegabytes"] as const) {
    const smallGrowth = Math.max(small.usage[resource] - baseline.usage[resource], RESOLUTION[resource]);
    const largeGrowth = Math.max(large.usage[resource] - baseline.usage[resource], RESOLUTION[resource]);
    ratios.push(largeGrowth / smallGrowth);
  }
  const hasGivenUp = row.isSearch === true && large.status === exitCode.unknown;
  const problem = hasGivenUp ? null : findProblem(row, large, ratios);
  let remark = hasGivenUp ? "  gave up within its budget" : "";
  if (problem !== null) remark = `  FAILED: ${problem}`;
  process.stdout.write(`${ratios.map((ratio) => `×${ratio.toFixed(1)}`.padStart(8)).join("")}${remark}\n`);
  return problem === null;
}

function findProblem(row: Row, { status }: Measurement, ratios: readonly number[]): string | null {
  if (status !== row.status) return `exit code ${status} instead of ${row.status}`;
  return Math.max(...ratios) > MAX_RATIO ? `more than ×${MAX_RATIO}` : null;
}

const rows = [...HISTORY_ROWS, ...COMMAND_ROWS].filter(({ name }) => new RegExp(options.rows).test(name));
if (rows.length === 0) throw new Error(`No row matches ${options.rows}; --list prints their names`);

if (options.list) {
  for (const { name } of rows) process.stdout.write(`${name}\n`);
} else {
  const scratch = resolve(options.keep ?? mkdtempSync(join(tmpdir(), "glomers-growth-")));
  const usageTitles = ["baseline", "a tenth", "full size"].map((title) => title.padStart(17)).join("");
  process.stdout.write(`${"row".padEnd(NAME_WIDTH)}   size${usageTitles}     CPU  memory\n`);
  try {
    for (const row of rows) if (!(await reportRow(row, scratch))) process.exitCode = 1;
  } finally {
    if (options.keep === undefined) rmSync(scratch, { recursive: true });
  }
}
