import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

const BENCHMARK = join(import.meta.dirname, "../bench/bins.ts");

test("the benchmark of the executables measures every solution in the manual's table", () => {
  const args = [BENCHMARK, "--starts", "1", "--requests", "100"];
  // Ignore the exit code, which depends on the timings.
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toBe("");

  const cpuTable = stdout.slice(stdout.indexOf("CPU time per request"));
  const measured = [...cpuTable.matchAll(/^ {2}(\S.*?) +-?\d+\.\d {2}×/gm)].map(([, name]) => name);
  expect(measured).toEqual(["bare loop", "echo", "unique-ids", "broadcast", "kafka", "txn"]);
});
