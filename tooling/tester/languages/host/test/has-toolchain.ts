import { spawnSync } from "node:child_process";

/**
 * Returns whether to run the tests that need a command. In CI and in `.ci/run` (which sets REQUIRE_LANGUAGES),
 * a missing command makes the tests fail.
 *
 * @param isSupported - is asked only if the command is installed
 */
export function hasToolchain(command: string, isSupported: () => boolean = () => true): boolean {
  const isInstalled = spawnSync(command, [command === "go" ? "version" : "--version"]).status === 0;
  if (isInstalled) return isSupported();
  if (process.env.CI !== undefined || process.env.REQUIRE_LANGUAGES !== undefined) return true;
  process.emitWarning(`There is no ${command} on the PATH, so its tests are skipped.`);
  return false;
}
