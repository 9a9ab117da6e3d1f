/**
 * Measures how long a learner waits for `glomers challenges`, beside an older build, on the nodes in `nodes/`.
 * Each runs in virtual time with `--module`, or in real time with `--bin`. `--rows` selects rows by their ids.
 *
 *     node bench/loop.ts [--against OTHER/dist/bin.js] [--rows 3c,crash.py,6c.py] [--rounds 3] [--same-clock]
 *
 * The rows that `--rows python` and `--rows rust` select run in virtual time, and stand beside `--bin` of this build.
 * With `--same-clock`, they stand beside the older build, as the others do. Without `--against`, it builds the commit `BASELINE`
 * first. Times are wall times, so the machine must
 * be idle. Every program has been built before it is measured, so only the edit's time includes a compiler.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildCommit } from "./build-commit.ts";
import { createProject } from "./node-project.ts";

const BASELINE = "97e378c";

const OWN_BIN = fileURLToPath(new URL("../dist/bin.js", import.meta.url));

const COLUMN_WIDTH = 36;

interface Row {
  readonly id: string;
  readonly challenge: string;
  readonly name: string;
  /** A file in `nodes/`. */
  readonly node: string;
  readonly way: "--module" | "--bin";
  /** Returns seconds. */
  measure(bin: string, row: Row, project: string): number | Promise<number>;
}

const RELEASE_ROWS: readonly Row[] = [
  {
    id: "3c",
    challenge: "3c",
    name: "a failure in 3c, on saving",
    node: "send-once.go",
    way: "--module",
    measure: measureSave,
  },
  { id: "3d", challenge: "3d", name: "a pass of 3d", node: "star.go", way: "--module", measure: measurePass },
  {
    id: "5b",
    challenge: "5b",
    name: "a pass of 5b",
    node: "shared-log.go",
    way: "--module",
    measure: measurePass,
  },
  {
    id: "6c",
    challenge: "6c",
    name: "a pass of 6c",
    node: "last-write-wins.go",
    way: "--module",
    measure: measurePass,
  },
  {
    id: "empty.py",
    challenge: "1",
    name: "an empty template, in real time",
    node: "unwritten.py",
    way: "--bin",
    measure: measureFailure,
  },
  {
    id: "crash.py",
    challenge: "1",
    name: "a crash, in real time",
    node: "crash.py",
    way: "--bin",
    measure: measureFailure,
  },
  {
    id: "storm.py",
    challenge: "3b",
    name: "a storm, in real time",
    node: "forward_again.py",
    way: "--bin",
    measure: measureFailure,
  },
  {
    id: "1.py",
    challenge: "1",
    name: "a pass of 1, in real time",
    node: "echo.py",
    way: "--bin",
    measure: measurePass,
  },
  {
    id: "3c.py",
    challenge: "3c",
    name: "a pass of 3c, in real time",
    node: "resend.py",
    way: "--bin",
    measure: measurePass,
  },
  {
    id: "4.py",
    challenge: "4",
    name: "a pass of 4, in real time",
    node: "cas_counter.py",
    way: "--bin",
    measure: measurePass,
  },
  {
    id: "6c.py",
    challenge: "6c",
    name: "a pass of 6c, in real time",
    node: "last_write_wins.py",
    way: "--bin",
    measure: measurePass,
  },
];

function createPass(language: "Python" | "Rust", challenge: string, node: string): Row {
  const id = `${language.toLowerCase()}-${challenge}`;
  const name = `a pass of ${challenge}, in ${language}`;
  return { id, challenge, name, node, way: "--module", measure: measurePass };
}

const PYTHON_ROWS: readonly Row[] = [
  {
    id: "python-save",
    challenge: "3c",
    name: "a failure in 3c, on saving Python",
    node: "send_once.py",
    way: "--module",
    measure: measureSave,
  },
  createPass("Python", "1", "echo.py"),
  createPass("Python", "3c", "resend.py"),
  createPass("Python", "3d", "star.py"),
  createPass("Python", "4", "cas_counter.py"),
  createPass("Python", "5b", "shared_log.py"),
  createPass("Python", "6c", "last_write_wins.py"),
];

const RUST_ROWS: readonly Row[] = [
  {
    id: "rust-save",
    challenge: "3c",
    name: "a failure in 3c, on saving Rust",
    node: "send_once.rs",
    way: "--module",
    measure: measureSave,
  },
  createPass("Rust", "1", "echo.rs"),
  createPass("Rust", "3c", "resend.rs"),
  createPass("Rust", "4", "cas_counter.rs"),
  createPass("Rust", "6c", "last_write_wins.rs"),
];

const ROWS: readonly Row[] = [...RELEASE_ROWS, ...PYTHON_ROWS, ...RUST_ROWS];

const scratch = mkdtempSync(join(tmpdir(), "glomers-bench-loop-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

function listArguments(bin: string, row: Row): string[] {
  return [bin, "challenges", row.challenge, row.way, getProgram(row), "--seed", "1"];
}

function getProgram({ node }: Row): string {
  return node.endsWith(".go") ? "." : getMainFile(node);
}

function getMainFile(node: string): string {
  if (node.endsWith(".go")) return "main.go";
  return node.endsWith(".rs") ? "src/main.rs" : node;
}

/** Returns a line that no cache has seen. */
function createEdit(node: string): string {
  if (node.endsWith(".go")) return `var editedAt${Date.now()} = true`;
  return node.endsWith(".rs") ? `const _: u64 = ${Date.now()};` : `edited_at = ${Date.now()}`;
}

function measurePass(bin: string, row: Row, project: string): number {
  return measureCommand(bin, row, project, [0]);
}

/** An older build may let a storm pass, or not judge it. */
function measureFailure(bin: string, row: Row, project: string): number {
  return measureCommand(bin, row, project, bin === OWN_BIN ? [1] : [0, 1, 2]);
}

function measureCommand(bin: string, row: Row, project: string, exitCodes: readonly number[]): number {
  // Any short run fills the build cache, whatever its verdict, and makes the self-test.
  const shortRun = [bin, "test", "-w", "echo", row.way, getProgram(row), "--time-limit", "0.1"];
  const hasBuild = row.way === "--module" || row.node.endsWith(".rs");
  if (hasBuild) spawnSync(process.execPath, shortRun, { cwd: project, stdio: "ignore" });

  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, listArguments(bin, row), {
    cwd: project,
    encoding: "utf8",
  });
  if (status === null || !exitCodes.includes(status)) {
    throw new Error(`${bin} exited with ${status} in the row ${row.id}:\n${stdout}${stderr}`);
  }
  return (performance.now() - start) / 1_000;
}

/** Measures from saving an edit under `--watch` to the end of the report. */
async function measureSave(bin: string, row: Row, project: string): Promise<number> {
  const { challenge } = row;
  const watch = spawn(process.execPath, [...listArguments(bin, row), "--watch"], {
    cwd: project,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(watch, "exit");
  const lines = createInterface(watch.stdout)[Symbol.asyncIterator]();

  async function waitForFailure(): Promise<void> {
    let report = "";
    while (!report.includes("Waiting for a change")) {
      const line = await lines.next();
      if (line.done) throw new Error(`${bin} has stopped watching:\n${report}`);
      report += `${line.value}\n`;
    }
    if (!report.includes(`Challenge ${challenge} failed`)) {
      throw new Error(`${bin} did not fail ${challenge}:\n${report}`);
    }
  }

  try {
    const path = join(project, getMainFile(row.node));
    const source = readFileSync(path, "utf8");
    await waitForFailure();
    const edit = createEdit(row.node);
    const start = performance.now();
    writeFileSync(path, `${source}\n${edit}\n`);
    await waitForFailure();
    return (performance.now() - start) / 1_000;
  } finally {
    watch.kill("SIGINT");
    await exited;
  }
}

function printRow(cells: readonly string[]): void {
  const [name = "", ...figures] = cells;
  process.stdout.write(`${name.padEnd(COLUMN_WIDTH)}${figures.map((cell) => cell.padStart(12)).join("")}\n`);
}

const { values } = parseArgs({
  options: {
    against: { type: "string" },
    rows: { type: "string", default: ROWS.map(({ id }) => id).join(",") },
    rounds: { type: "string", default: "3" },
    "same-clock": { type: "boolean", default: false },
  },
});
const rounds = Number(values.rounds);
if (!Number.isInteger(rounds) || rounds < 1)
  throw new Error(`--rounds ${values.rounds} is no positive integer`);
const rows = values.rows.split(",").flatMap((id) => {
  if (id === "python") return PYTHON_ROWS;
  if (id === "rust") return RUST_ROWS;
  const row = ROWS.find((candidate) => candidate.id === id);
  if (row === undefined) throw new Error(`--rows: the benchmark has no row ${id}`);
  return row;
});

/** Returns the build and the row beside which a row is measured. */
type Rival = (row: Row) => readonly [bin: string, row: Row];

async function printTable(
  tableRows: readonly Row[],
  headings: readonly string[],
  findRival: Rival,
): Promise<void> {
  printRow([`best of ${rounds}`, ...headings, "ratio"]);
  for (const row of tableRows) {
    const { name, measure } = row;
    const project = createProject(row.node, scratch);
    let otherSeconds = Number.POSITIVE_INFINITY;
    let ownSeconds = Number.POSITIVE_INFINITY;
    // The two take turns, so that other load slows them equally.
    for (let round = 0; round < rounds; round++) {
      otherSeconds = Math.min(otherSeconds, await measure(...findRival(row), project));
      ownSeconds = Math.min(ownSeconds, await measure(OWN_BIN, row, project));
    }
    const ratio = (ownSeconds / otherSeconds).toFixed(2);
    printRow([name, `${otherSeconds.toFixed(1)} s`, `${ownSeconds.toFixed(1)} s`, ratio]);
  }
}

const releaseRows = rows.filter((row) => values["same-clock"] || RELEASE_ROWS.includes(row));
if (releaseRows.length > 0) {
  const { against } = values;
  const otherBin = against === undefined ? buildCommit(BASELINE, join(scratch, BASELINE)) : resolve(against);
  await printTable(releaseRows, [against === undefined ? BASELINE : "other", "this build"], (row) => [
    otherBin,
    row,
  ]);
}
const guestRows = rows.filter((row) => !releaseRows.includes(row));
if (guestRows.length > 0)
  await printTable(guestRows, ["--bin", "--module"], (row) => [OWN_BIN, { ...row, way: "--bin" }]);
