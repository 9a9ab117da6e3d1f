/**
 * Measures how quickly a sweep finds each bug in test/variants, and how small the shrunk run is. Run it with
 * `pnpm bench`, or with `node bench/variants.ts kafka` for one workload. `--against FILE` also sweeps with the
 * `bin.js` of another build.
 *
 * The median covers the 30 solutions with one bug each. The benchmark also sweeps a Raft in Python, and four
 * stores that fail only under machine faults.
 *
 * One node generates 256 distinct IDs before it repeats one, so its run cannot shrink below 257 operations.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { listFolder } from "@gossip-glomers/config/stray-files";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { against: { type: "string" } },
});
const [filter = ""] = positionals;

const variants = fileURLToPath(new URL("../test/variants/", import.meta.url));
const glomers = fileURLToPath(new URL("../dist/bin.js", import.meta.url));
const store = mkdtempSync(join(tmpdir(), "glomers-variants-"));
const COLUMNS = ["seeds", "s", "s to shrink", "nodes", "operations", "faults", "messages"];
if (values.against !== undefined) COLUMNS.push("seeds before", "s before");

/** The bugs in test/fixtures/wal-store.mjs, which appear only under machine faults. */
const STORE_BUGS = ["reply-first", "no-sync", "no-directory-sync", "trust-clock"];

/** Returns the output of `glomers sweep`, which stops at the first failure. */
function sweep(bin: string, sweepArgs: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    const args = [bin, "sweep", "--max-failures", "1", "--store", store, ...sweepArgs];
    execFile(process.execPath, args, { maxBuffer: 2 ** 28 }, (_, text) => resolve(text));
  });
}

/** Returns the seeds and the seconds until the first failure, or NaN twice if there was none. */
function readEffort(output: string): readonly [seeds: number, seconds: number] {
  const [, seeds, seconds] = /^(\d+) seeds?: .* in ([\d.]+) s$/m.exec(output) ?? [];
  return output.includes("INVALID") ? [Number(seeds), Number(seconds)] : [Number.NaN, Number.NaN];
}

/** Returns one number for each of `COLUMNS`, or null if no run failed. */
async function sweepUntilFailure(...sweepArgs: readonly string[]): Promise<readonly number[] | null> {
  const start = performance.now();
  const output = await sweep(glomers, sweepArgs);
  const total = (performance.now() - start) / 1000;
  const size = / (\d+) nodes?, (\d+) operations?, (\d+) faults?, (\d+) messages?\.$/m.exec(output)?.slice(1);
  if (size === undefined) return null;
  const [seeds, seconds] = readEffort(output);
  const figures = [seeds, seconds, total - seconds, ...size.map(Number)];
  if (values.against === undefined) return figures;
  return [...figures, ...readEffort(await sweep(values.against, ["--budget", "0", ...sweepArgs]))];
}

function print(name: string, figures: readonly (number | string)[]): void {
  const cells = figures.map((cell) => (typeof cell === "number" ? String(Number(cell.toFixed(1))) : cell));
  process.stdout.write(`${name.padEnd(32)}${cells.map((cell) => cell.padStart(13)).join("")}\n`);
}

const found: (readonly number[])[] = [];
print("", COLUMNS);
for (const file of listFolder(variants)) {
  const name = file.replace(".mjs", "");
  if (name === "bugs" || !file.includes(filter)) continue;
  const { options } = await import(join(variants, file));
  const workload = name === "txn" ? "txn-rw-register" : name;
  const sweepArgs = ["-w", workload, "--module", join(variants, file), "--seeds", "2000"];
  for (const bug of options.bug.choices.slice(1)) {
    // This bug shows only after a restart.
    const faults = bug === "forgets" ? ["--faults", "kill,partition"] : [];
    const figures = await sweepUntilFailure(...sweepArgs, ...faults, "--", "--bug", bug);
    print(`${name} ${bug}`, figures ?? ["not found"]);
    if (figures !== null) found.push(figures);
  }
}
const median = (column: number): number =>
  found.map((figures) => figures[column] ?? 0).sort((a, b) => a - b)[Math.floor(found.length / 2)] ?? 0;
print(
  "median",
  COLUMNS.map((_, column) => median(column)),
);

if ("wal-store".includes(filter)) {
  const file = fileURLToPath(new URL("../test/fixtures/wal-store.mjs", import.meta.url));
  const sweepArgs = [
    "-w",
    "lin-kv",
    "--module",
    file,
    "--node-counts",
    "1",
    "--faults",
    "kill,power-loss,clock",
  ];
  for (const bug of STORE_BUGS) {
    print(`wal-store ${bug}`, (await sweepUntilFailure(...sweepArgs, "--", bug)) ?? ["not found"]);
  }
}

if ("stale_raft".includes(filter)) {
  const raft = fileURLToPath(new URL("../test/fixtures/stale_raft.py", import.meta.url));
  print(
    "stale_raft.py, in real time",
    (await sweepUntilFailure("-w", "lin-kv", "--bin", raft)) ?? ["not found"],
  );
}
rmSync(store, { recursive: true });
