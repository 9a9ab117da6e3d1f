/**
 * Measures official challenges on Go programs, in virtual time and with `--bin`:
 *
 *     node bench/go.ts [3c=path/to/broadcast 4=path/to/counter]
 *
 * Without arguments, it measures the nodes in `nodes/`.
 * Each time is that of a whole `glomers test`, from its start to its stored report, with the build cached.
 * A run in real time lasts as long as its challenge says, so `--skip-bin` leaves it out while you tune.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { PARTS } from "@gossip-glomers/challenges";
import { layOutNode } from "./node-project.ts";

const DEFAULT_NODES = { "3b": "star.go", "3d": "star.go", "5b": "shared-log.go", "6c": "last-write-wins.go" };

const VERDICTS: Readonly<Record<number, string>> = { 0: "valid", 1: "invalid", 2: "unknown" };

const glomers = fileURLToPath(new URL("../dist/bin.js", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "glomers-bench-go-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));

interface Measurement {
  readonly seconds: number;
  readonly verdict: string;
}

function measure(args: readonly string[]): Measurement {
  const start = performance.now();
  const { status } = spawnSync(
    process.execPath,
    [glomers, "test", ...args, "--seed", "1", "--store", folder],
    {
      stdio: ["ignore", "ignore", "inherit"],
    },
  );
  return { seconds: (performance.now() - start) / 1_000, verdict: VERDICTS[status ?? -1] ?? "no verdict" };
}

function measureVirtualTime(args: readonly string[], program: string): Measurement {
  // A short run fills the build cache.
  measure([...args, "--module", program, "--time-limit", "0.1"]);
  return measure([...args, "--module", program]);
}

function measureRealTime(args: readonly string[], program: string): Measurement {
  const executable = join(folder, "node");
  execFileSync("go", ["build", "-o", executable, "."], { cwd: program, stdio: "inherit" });
  return measure([...args, "--bin", executable]);
}

function printRow(cells: readonly string[]): void {
  process.stdout.write(
    `${cells
      .map((cell) => cell.padEnd(20))
      .join("")
      .trimEnd()}\n`,
  );
}

function format({ seconds, verdict }: Measurement): string {
  return `${seconds.toFixed(1)} s, ${verdict}`;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { "skip-bin": { type: "boolean" } },
});
printRow(["challenge", "--module", "--bin", "speed-up"]);
const defaults = Object.entries(DEFAULT_NODES).map(([row, node]) => `${row}=${layOutNode(node, folder)}`);
for (const pair of positionals.length > 0 ? positionals : defaults) {
  const [row, path] = pair.split("=");
  const part = PARTS.find(({ id }) => id === row);
  if (part === undefined || path === undefined) throw new Error(`${pair} is not like 3c=path/to/program`);
  const args = part.args.split(" ");
  const virtual = measureVirtualTime(args, resolve(path));
  if (values["skip-bin"]) {
    printRow([part.id, format(virtual)]);
    continue;
  }
  const real = measureRealTime(args, resolve(path));
  printRow([part.id, format(virtual), format(real), (real.seconds / virtual.seconds).toFixed(1)]);
}
