/** Runs the benchmarks behind the manual's tables at a tiny size, so that a change to a solution cannot break them. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

/** Ignores the exit code, which can depend on the timings. */
function runBenchmark(name: string, args: readonly string[]): string {
  const script = join(import.meta.dirname, "../bench", name);
  const { stdout, stderr } = spawnSync(process.execPath, [script, ...args], { encoding: "utf8" });
  expect(stderr).toBe("");
  return stdout;
}

test("the benchmark of the executables measures every solution in the manual's table", () => {
  const stdout = runBenchmark("bins.ts", ["--starts", "1", "--requests", "100"]);

  const cpuTable = stdout.slice(stdout.indexOf("CPU time per request"));
  const measured = [...cpuTable.matchAll(/^ {2}(\S.*?) +-?\d+\.\d {2}×/gm)].map(([, name]) => name);
  expect(measured).toEqual(["bare loop", "echo", "unique-ids", "broadcast", "txn"]);
});

test("the benchmark of catching up measures every solution in the manual's table", () => {
  const stdout = runBenchmark("catch-up.ts", ["10"]);

  const measured = [...stdout.matchAll(/^\| (\w+).* \| \d+ ms \|$/gm)].map(([, name]) => name);
  expect(measured).toEqual(["broadcast", "txn"]);
});
