/** Decides whether to run the tests that need a language other than JavaScript. */
import { spawnSync } from "node:child_process";
import { findPythonOrWarn } from "./python.ts";

/**
 * Returns whether to run a language's tests. In CI and in `.ci/run`, which sets REQUIRE_LANGUAGES, they run
 * and fail if the language is missing. An untested Python version only skips them, so that a new Python
 * release cannot break CI.
 */
export function canTest(command: "bun" | "cargo" | "deno" | "go" | "python3" | "ruby"): boolean {
  const isInstalled = spawnSync(command, [command === "go" ? "version" : "--version"]).status === 0;
  if (isInstalled) return command !== "python3" || findPythonOrWarn() !== null;
  if (process.env.CI !== undefined || process.env.REQUIRE_LANGUAGES !== undefined) return true;
  process.emitWarning(`There is no ${command} on the PATH, so its tests are skipped.`);
  return false;
}
