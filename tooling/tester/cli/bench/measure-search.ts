/** Runs `glomers sweep` and `glomers shrink` for the benchmarks that plant bugs, and measures their effort. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { SWEEP_FAULTS } from "@gossip-glomers/runner/sweep/sweep-range";
import { exitCode } from "../src/terminal/exit-code.ts";

export const CLI_BIN = join(import.meta.dirname, "../dist/bin.js");

interface Measurement {
  readonly cpuSeconds: number;
  /** What the command printed. */
  readonly output: string;
}

interface Sweep extends Measurement {
  readonly hasFailure: boolean;
  readonly seeds: number;
}

interface Shrink extends Measurement {
  /** The number of operations that the shrunk run starts before its final phase. */
  readonly operations: number;
}

export function runGlomers(
  bin: string,
  args: readonly string[],
  cpuLimitSeconds = Infinity,
): Measurement & { status: number | null } {
  const preload = new URL("./limit-cpu.ts", import.meta.url).href;
  const result = spawnSync(process.execPath, ["--import", preload, bin, ...args], {
    encoding: "utf8",
    env: { ...process.env, BENCH_CPU_SECONDS: String(cpuLimitSeconds) },
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    maxBuffer: 2 ** 28,
  });
  if (result.error !== undefined) throw result.error;
  const [, stdout, stderr, cpuSeconds] = result.output;
  return { status: result.status, output: `${stdout}${stderr}`, cpuSeconds: Number(cpuSeconds) };
}

/**
 * Sweeps with all faults until a run fails, or until the seeds or the CPU time run out.
 * @throws {Error} if a run crashed, since a patch that merely breaks the program must not count as found
 */
export function sweepUntilFailure(
  bin: string,
  sweepArgs: readonly string[],
  cpuLimitSeconds = Infinity,
): Sweep {
  const args = [
    "sweep",
    "--faults",
    SWEEP_FAULTS.join(),
    "--max-failures",
    "1",
    "--budget",
    "0",
    ...sweepArgs,
  ];
  const { status, output, cpuSeconds } = runGlomers(bin, args, cpuLimitSeconds);
  const summary = /^(\d+) seeds?: .*?(\d+) invalid/m.exec(output);
  const hasFinished = status === exitCode.valid || status === exitCode.invalid || status === exitCode.unknown;
  const isOutOfTime = status === exitCode.interrupted && cpuSeconds >= cpuLimitSeconds;
  if (summary === null || !(hasFinished || isOutOfTime)) {
    throw new Error(`glomers ${args.join(" ")} exited with ${status}:\n${output}`);
  }
  return { hasFailure: Number(summary[2]) > 0, seeds: Number(summary[1]), cpuSeconds, output };
}

/** Shrinks the latest run in `store` with the default budget. */
export function shrinkLatestRun(bin: string, store: string, shrinkArgs: readonly string[]): Shrink {
  const latest = join(store, "latest");
  const { status, output, cpuSeconds } = runGlomers(bin, ["shrink", latest, "--store", store, ...shrinkArgs]);
  if (status !== exitCode.invalid) throw new Error(`Shrinking ${latest} exited with ${status}:\n${output}`);
  const events = readFileSync(join(latest, "history.edn"), "utf8").split("\n");
  const calls = events.filter((event) => event.includes(":type :invoke") && !event.includes(":final? true"));
  return { operations: calls.length, cpuSeconds, output };
}
