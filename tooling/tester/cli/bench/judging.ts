/**
 * Compares the time of `glomers check` with that of another build, such as the last release:
 *
 *     node bench/judging.ts OTHER/dist/bin.js RUN_OR_FOLDER_OF_RUNS...
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { findRuns } from "@gossip-glomers/trace/store";

const ROUNDS = 5;
const [baselineBin, ...runs] = process.argv.slice(2);
const currentBin = fileURLToPath(new URL("../dist/bin.js", import.meta.url));

/** Returns the wall-clock time in seconds. */
function timeCheck(bin: string, run: string): number {
  // For several runs, `check` prints a table without findings. Pass --json, so that the time includes
  // explaining the failures.
  const options = findRuns(run).length > 1 ? ["--json"] : [];
  const start = performance.now();
  spawnSync(process.execPath, [bin, "check", ...options, run], { stdio: "ignore" });
  return (performance.now() - start) / 1000;
}

const ratios: number[] = [];
for (const run of runs) {
  let baseline = Number.POSITIVE_INFINITY;
  let current = Number.POSITIVE_INFINITY;
  // Alternate the builds, so that other load affects both alike.
  for (let round = 0; round < ROUNDS; round++) {
    baseline = Math.min(baseline, timeCheck(baselineBin ?? currentBin, run));
    current = Math.min(current, timeCheck(currentBin, run));
  }
  ratios.push(current / baseline);
  print(`${baseline.toFixed(2)} s → ${current.toFixed(2)} s`, current / baseline, run);
}
// Ratios are averaged with the geometric mean.
const logSum = ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0);
print("mean", Math.exp(logSum / ratios.length), `${runs.length} runs`);

function print(times: string, ratio: number, name: string): void {
  process.stdout.write(`${times.padEnd(18)}${ratio.toFixed(2)} ×  ${name}\n`);
}
