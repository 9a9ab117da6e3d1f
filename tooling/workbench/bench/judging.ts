/**
 * How long `glomers check` takes beside another build of it, such as the last release:
 *
 *     node bench/judging.ts OTHER/dist/bin.js RUN_OR_FOLDER_OF_RUNS...
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { findRuns } from "@gossip-glomers/history/store";

const ROUNDS = 5;
const [other, ...runs] = process.argv.slice(2);
const own = fileURLToPath(new URL("../dist/bin.js", import.meta.url));

function secondsOf(bin: string, run: string): number {
  // The table for a folder has only verdicts, and explanations should count.
  const options = findRuns(run).length > 1 ? ["--json"] : [];
  const start = performance.now();
  spawnSync(process.execPath, [bin, "check", ...options, run], { stdio: "ignore" });
  return (performance.now() - start) / 1000;
}

const ratios: number[] = [];
for (const run of runs) {
  let [before, now] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  // By turns, so that whatever else the machine does slows both.
  for (let round = 0; round < ROUNDS; round++) {
    before = Math.min(before, secondsOf(other ?? own, run));
    now = Math.min(now, secondsOf(own, run));
  }
  ratios.push(now / before);
  print(`${before.toFixed(2)} s → ${now.toFixed(2)} s`, now / before, run);
}
const logarithms = ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0);
print("mean", Math.exp(logarithms / ratios.length), `${runs.length} runs`);

function print(times: string, ratio: number, name: string): void {
  process.stdout.write(`${times.padEnd(18)}${ratio.toFixed(2)} ×  ${name}\n`);
}
