/**
 * Measures how long a user waits for `glomers challenges` on the nodes in `nodes/`, and for the root's
 * `start` script.
 *
 *     node bench/loop.ts [--against COMMIT|FOLDER|real-time] [--rows python,go-save,start] [--rounds 5] [--cores 0,1]
 *
 * `--against` selects what to compare with: another commit, the folder of a built clone, or this build with
 * `--bin`. `--rows` selects rows by their ids, or by the word before the hyphen. Times are wall times, so the
 * machine must be idle.
 *
 * Other load only ever adds time, so the table compares the best rounds. The *spread* is how much longer the worst
 * round took. The *range* has the lowest and the highest ratio of two measurements in the same round.
 *
 * A failure is timed under `--watch`, from saving an edited handler to the end of the report. A pass uses a cached
 * build, and includes the extra tests. The Rust nodes do not use tokio. pass.ts measures CPU time instead.
 *
 * The rows `course`, `classes` and `solutions` (see course.ts) have their own table, with the medians of CPU time, wall
 * time and peak memory. They need GNU time. `--cores` runs several of them at once, each pinned to one core.
 *
 * What a pass waits for:
 * - In virtual time, mostly the one thread that simulates the official test. A short pass waits instead for the process
 *   that confirms it. In Python, the official test of 5b moves to real time.
 * - In real time, the first extra test, the official test's load, and the 10 s of recovery if the workload has one.
 *   On a busy machine, or with `--jobs 1`, the extra tests make the wait longer.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { findOrBuild, OWN_BIN } from "./build-commit.ts";
import { measureSteps, STEPS } from "./course.ts";
import { ROWS, type Row } from "./loop-rows.ts";
import { measureStart, measureWait } from "./measure-wait.ts";
import { layOutNode } from "./node-project.ts";

const START = "start";
const REAL_TIME = "real-time";

type Measure = () => number | Promise<number>;

const scratch = mkdtempSync(join(tmpdir(), "glomers-bench-loop-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));
// Use a temporary state folder, to avoid reading or changing the user's remembered programs and passes.
process.env.XDG_STATE_HOME = join(scratch, "state");

function matches(id: string, selector: string): boolean {
  return id === selector || id.startsWith(`${selector}-`);
}

function selectRows(selector: string): readonly (Row | typeof START)[] {
  if (selector === START) return [START];
  const rows = ROWS.filter(({ id }) => matches(id, selector));
  if (rows.length === 0 && !STEPS.some(({ id }) => matches(id, selector)))
    throw new Error(`--rows: the benchmark has no row ${selector}`);
  return rows;
}

function listBins(rival: string | undefined): readonly string[] {
  return rival === undefined || rival === REAL_TIME ? [OWN_BIN] : [OWN_BIN, rival];
}

/** Returns a function that measures this build, followed by one for the `--against` build, if any. */
function listMeasures(row: Row | typeof START, rival: string | undefined): readonly Measure[] {
  const bins = listBins(rival);
  if (row === START) return bins.map((bin) => () => measureStart(bin, scratch));
  const variants = bins.map((bin) => ({ bin, row }));
  if (rival === REAL_TIME) variants.push({ bin: OWN_BIN, row: { ...row, way: "--bin" } });
  return variants.map((variant) => {
    const project = layOutNode(row.node, scratch);
    return () => measureWait(variant.bin, variant.row, project);
  });
}

/**
 * Alternates the measurements, and reverses their order each round, so that changes in machine speed affect
 * both equally.
 */
async function measureRounds(measures: readonly Measure[], rounds: number): Promise<readonly number[][]> {
  const series = measures.map((measure) => ({ measure, seconds: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    const order = round % 2 === 0 ? series : [...series].reverse();
    for (const { measure, seconds } of order) seconds.push(await measure());
  }
  return series.map(({ seconds }) => seconds);
}

function formatSeries(seconds: readonly number[]): string[] {
  const best = Math.min(...seconds);
  const spread = Math.max(...seconds) / best - 1;
  return [`${best.toFixed(2)} s`, `${Math.round(spread * 100)} %`];
}

function formatRatio(own: readonly number[], rival: readonly number[]): string[] {
  const ratio = Math.min(...own) / Math.min(...rival);
  const ratios = own.map((seconds, round) => seconds / (rival[round] ?? Number.NaN));
  return [ratio.toFixed(2), `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`];
}

function printRow(name: string, figures: readonly string[]): void {
  process.stdout.write(`${name.padEnd(14)}${figures.map((cell) => cell.padStart(12)).join("")}\n`);
}

const { values } = parseArgs({
  options: {
    against: { type: "string" },
    rows: { type: "string", default: `go,ts,python,rust,real,${START},classes,course` },
    cores: { type: "string" },
    rounds: { type: "string", default: "5" },
  },
});
const rounds = Number(values.rounds);
if (!Number.isInteger(rounds) || rounds < 1)
  throw new Error(`--rounds ${values.rounds} is no positive integer`);
const selectors = values.rows.split(",");
const rows = selectors.flatMap(selectRows);
const steps = [...new Set(selectors.flatMap((selector) => STEPS.filter(({ id }) => matches(id, selector))))];
const { against } = values;
const rival = against === undefined || against === REAL_TIME ? against : findOrBuild(against, scratch);

const rivalHeadings = rival === undefined ? [] : ["rival", "spread", "ratio", "range"];
if (rows.length > 0) printRow(`best of ${rounds}`, ["this build", "spread", ...rivalHeadings]);
for (const row of rows) {
  const [own = [], other] = await measureRounds(listMeasures(row, rival), rounds);
  const comparison = other === undefined ? [] : [...formatSeries(other), ...formatRatio(own, other)];
  printRow(row === START ? START : row.id, [...formatSeries(own), ...comparison]);
}
if (steps.length > 0) {
  const cores = values.cores?.split(",") ?? [];
  await measureSteps(steps, { bins: listBins(rival), rounds, cores, scratch });
}
