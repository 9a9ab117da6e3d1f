/**
 * Measures the CPU time and peak memory of `glomers check`, as a whole process, on generated valid histories.
 *
 *     node bench/check.ts [--operations 100000,1000000] [--kinds register,list-append] [--rounds 3]
 *                         [--against OTHER/dist/bin.js]
 *     node bench/check.ts --write FOLDER [--operations …] [--kinds …]
 *
 * `--against` also measures another build. `--write` only writes the histories, for a profiler or for
 * another checker. An operation is two lines of a history. The benchmark reports the best round.
 *
 * Porcupine and Elle are libraries. To compare with them, write a short program that reads one of these files and
 * calls `CheckOperations` or `elle.list-append/check`. This repository does not include such programs.
 *
 * `pnpm bench` in core/checkers measures the checkers without reading files. It also covers a register with
 * 20 clients and many `:info` operations.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { HISTORY_KINDS, type HistoryKind, writeHistory } from "./generate-history.ts";
import { formatUsage, REPORT_USAGE, readUsage, type Usage } from "./measure-usage.ts";

const OWN_BIN = fileURLToPath(new URL("../dist/bin.js", import.meta.url));

function measureCheck(bin: string, workload: string, path: string): Usage {
  const argv = ["--import", REPORT_USAGE, bin, "check", "-w", workload, path];
  const usageFile = `${path}.usage`;
  writeFileSync(usageFile, "");
  const { status, stdout } = spawnSync(process.execPath, argv, {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, USAGE_FILE: usageFile },
    encoding: "utf8",
  });
  const usage = readUsage(usageFile);
  if (status !== 0 || usage === null)
    throw new Error(`${bin} exited with ${status} on the valid history ${path}:\n${stdout}`);
  return usage;
}

/** Returns each build's fastest round. The builds take turns, so that other load slows them equally. */
function measureBuilds(bins: readonly string[], workload: string, path: string, rounds: number): Usage[] {
  const fastest: Usage[] = [];
  for (let round = 0; round < rounds; round++) {
    for (const [position, bin] of bins.entries()) {
      const usage = measureCheck(bin, workload, path);
      const previous = fastest[position];
      if (previous === undefined || usage.cpuSeconds < previous.cpuSeconds) fastest[position] = usage;
    }
  }
  return fastest;
}

function parseKind(name: string): HistoryKind {
  const kind = HISTORY_KINDS.find((candidate) => candidate.name === name);
  if (kind !== undefined) return kind;
  throw new Error(`Unknown kind ${name}; use ${HISTORY_KINDS.map((known) => known.name).join(" or ")}`);
}

function parseCount(text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new Error(`Expected a positive integer, got ${text}`);
}

const { values: options } = parseArgs({
  options: {
    operations: { type: "string", default: "100000" },
    kinds: { type: "string", default: HISTORY_KINDS.map(({ name }) => name).join(",") },
    rounds: { type: "string", default: "3" },
    against: { type: "string" },
    write: { type: "string" },
  },
});
const kinds = options.kinds.split(",").map(parseKind);
const operationCounts = options.operations.split(",").map(parseCount);
const rounds = parseCount(options.rounds);
const bins = options.against === undefined ? [OWN_BIN] : [OWN_BIN, options.against];
const folder = options.write ?? mkdtempSync(join(tmpdir(), "glomers-bench-"));

mkdirSync(folder, { recursive: true });
try {
  for (const kind of kinds) {
    for (const operationCount of operationCounts) {
      const name = `${kind.name}-${operationCount}.edn`;
      const path = join(folder, name);
      writeHistory(path, kind, operationCount);
      if (options.write !== undefined) {
        process.stdout.write(`${path}\n`);
        continue;
      }
      const usages = measureBuilds(bins, kind.workload, path, rounds);
      process.stdout.write(`${name.padEnd(26)}${usages.map(formatUsage).join("   against ")}\n`);
    }
  }
} finally {
  if (options.write === undefined) rmSync(folder, { recursive: true });
}
