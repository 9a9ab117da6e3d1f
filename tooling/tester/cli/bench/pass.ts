/**
 * Compares the CPU time of passing runs with another build. It measures `glomers challenges` on the nodes in
 * `nodes/`, and the root's `start` script, excluding its build.
 *
 *     node bench/pass.ts [--against COMMIT|FOLDER] [--rows 3d.js,5b.js,3d.go,5b.go,start] [--rounds 1]
 *
 * A folder must be a built clone. Times include all threads and child processes, and the Go programs are cached.
 * When our solutions run all parts, V8's compilers and garbage collector use about 30 % of the CPU time on Node 24.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { findOrBuild, OWN_BIN } from "./build-commit.ts";
import { layOutNode } from "./node-project.ts";

const BASELINE = "c6e03fe5";

interface Row {
  readonly id: string;
  readonly name: string;
  /** The arguments of `glomers challenges` that select the parts. */
  readonly args: readonly string[];
  /** A file in `nodes/`. Null for our own solutions. */
  readonly node: string | null;
}

const ROWS: readonly Row[] = [
  { id: "3d.js", name: "3d in JavaScript", args: ["3d"], node: "star.mjs" },
  { id: "5b.js", name: "5b in JavaScript", args: ["5b"], node: "shared-log.mjs" },
  { id: "3d.go", name: "3d in Go", args: ["3d"], node: "star.go" },
  { id: "5b.go", name: "5b in Go", args: ["5b"], node: "shared-log.go" },
  { id: "start", name: "start", args: ["--solutions", "--virtual"], node: null },
];

interface Times {
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
}

/**
 * Node cannot report a child's CPU time, so use the shell's `times`, whose last line gives the user and
 * system time.
 */
const RUN_AND_PRINT_TIMES = '"$@" >&2 && times';

const scratch = mkdtempSync(join(tmpdir(), "glomers-bench-pass-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

/** Uses a temporary state folder, to avoid reading or changing the user's remembered programs and passes. */
const env = { ...process.env, XDG_STATE_HOME: join(scratch, "state") };

function listProgramArguments({ node }: Row): string[] {
  if (node === null) return [];
  return ["--module", node.endsWith(".go") ? "." : node];
}

/** Fills Go's build cache and Node's compile cache with a short run, whose verdict does not matter. */
function fillCaches(bin: string, row: Row, cwd: string): void {
  const shortRun = [bin, "test", "-w", "echo", ...listProgramArguments(row), "--time-limit", "0.1"];
  spawnSync(process.execPath, shortRun, { cwd, env, stdio: "ignore" });
}

function measurePass(bin: string, row: Row, cwd: string): Times {
  const command = [process.execPath, bin, "challenges", ...row.args, ...listProgramArguments(row)];
  const shellArguments = ["-c", RUN_AND_PRINT_TIMES, "sh", ...command, "--seed", "1"];
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync("sh", shellArguments, { cwd, env, encoding: "utf8" });
  const wallSeconds = (performance.now() - start) / 1_000;
  if (status !== 0) throw new Error(`${bin} did not pass ${row.id}:\n${stderr}`);

  const childTimes = stdout.trimEnd().split("\n").at(-1) ?? "";
  let cpuSeconds = 0;
  for (const [, minutes, seconds] of childTimes.matchAll(/(\d+)m([\d.]+)s/g)) {
    cpuSeconds += Number(minutes) * 60 + Number(seconds);
  }
  return { cpuSeconds, wallSeconds };
}

function formatBest(other: readonly Times[], own: readonly Times[], field: keyof Times): string[] {
  const otherSeconds = Math.min(...other.map((times) => times[field]));
  const ownSeconds = Math.min(...own.map((times) => times[field]));
  const ratio = ownSeconds / otherSeconds;
  return [`${otherSeconds.toFixed(1)} s`, `${ownSeconds.toFixed(1)} s`, ratio.toFixed(2)];
}

function printRow(name: string, figures: readonly string[]): void {
  process.stdout.write(`${name.padEnd(18)}${figures.map((cell) => cell.padStart(13)).join("")}\n`);
}

const { values } = parseArgs({
  options: {
    against: { type: "string", default: BASELINE },
    rows: { type: "string", default: ROWS.map(({ id }) => id).join(",") },
    rounds: { type: "string", default: "1" },
  },
});
const rounds = Number(values.rounds);
if (!Number.isInteger(rounds) || rounds < 1)
  throw new Error(`--rounds ${values.rounds} is no positive integer`);
const rows = values.rows.split(",").map((id) => {
  const row = ROWS.find((candidate) => candidate.id === id);
  if (row === undefined) throw new Error(`--rows: the benchmark has no row ${id}`);
  return row;
});
const otherBin = findOrBuild(values.against, scratch);

printRow(`best of ${rounds}`, ["CPU: other", "this build", "ratio", "wall: other", "this build", "ratio"]);
for (const row of rows) {
  const project = row.node === null ? scratch : layOutNode(row.node, scratch);
  fillCaches(otherBin, row, project);
  fillCaches(OWN_BIN, row, project);
  const other: Times[] = [];
  const own: Times[] = [];
  // The builds take turns, so that other load slows them equally.
  for (let round = 0; round < rounds; round++) {
    other.push(measurePass(otherBin, row, project));
    own.push(measurePass(OWN_BIN, row, project));
  }
  printRow(row.name, [...formatBest(other, own, "cpuSeconds"), ...formatBest(other, own, "wallSeconds")]);
}
