/** Decides whether to run the tests that build Go programs. */
import { spawnSync } from "node:child_process";

const isInstalled = spawnSync("go", ["version"]).status === 0;

/** They always run in CI, and in `.ci/run`, which sets REQUIRE_GO. There a missing Go is a failure. */
export const hasGo: boolean =
  isInstalled || process.env.CI !== undefined || process.env.REQUIRE_GO !== undefined;

if (!hasGo)
  process.emitWarning("There is no go command on the PATH, so the tests of Go programs are skipped.");

/** The first build with a version of Go compiles its standard library. */
export const GO_BUILD_TIMEOUT_MS = 600_000;
