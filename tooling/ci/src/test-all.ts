/**
 * The root's `test:all` script. It runs Turborepo twice, because a real-time test can miss a timeout while the
 * other tests keep the machine busy. Arguments, such as `--filter`, go to both runs.
 */
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { printSlowestFiles } from "./slowest-files.ts";

// The tests start Node hundreds of times.
process.env.NODE_COMPILE_CACHE = join(tmpdir(), "node-compile-cache");

runTurbo("test:all");
printSlowestFiles();
// Each task gets a core of its own.
runTurbo("test:real", "--concurrency=100%", "--output-logs=new-only");

function runTurbo(...args: readonly string[]): void {
  const allArgs = ["run", ...args, "--continue=dependencies-successful", ...process.argv.slice(2)];
  const { status, error } = spawnSync("turbo", allArgs, { stdio: "inherit" });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}
