/** Decides whether to run the tests that need a language other than JavaScript. */
import { spawnSync } from "node:child_process";
import { findPythonOrWarn } from "./python.ts";

/**
 * Returns whether to run a language's tests. In CI and in `.ci/run` (which sets REQUIRE_LANGUAGES), a missing
 * language makes the tests fail. If Python is installed but its version is untested, the tests are skipped,
 * so that a new Python release cannot break CI.
 */
export function canTest(command: "bun" | "cargo" | "deno" | "go" | "python3" | "ruby"): boolean {
  const isInstalled = spawnSync(command, [command === "go" ? "version" : "--version"]).status === 0;
  if (isInstalled) return command !== "python3" || findPythonOrWarn() !== null;
  if (process.env.CI !== undefined || process.env.REQUIRE_LANGUAGES !== undefined) return true;
  process.emitWarning(`There is no ${command} on the PATH, so its tests are skipped.`);
  return false;
}
