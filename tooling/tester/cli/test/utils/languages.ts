import { hasToolchain } from "@gossip-glomers/host/testing/has-toolchain";
import { findPythonOrWarn } from "@gossip-glomers/python/testing/python";

/**
 * Returns whether to run the tests that need a language other than JavaScript. If Python is installed but its
 * version is untested, the tests are skipped, so that a new Python release cannot break CI.
 */
export function canTest(command: "bun" | "cargo" | "deno" | "go" | "python3" | "ruby"): boolean {
  return hasToolchain(command, () => command !== "python3" || findPythonOrWarn() !== null);
}
