import { spawnSync } from "node:child_process";
import { delimiter } from "node:path";

/**
 * Returns the version of the `node` in the user's shell, such as `22.18.0`. This process may run on another
 * one, because npx and pnpm put the project's own bins first on the PATH.
 */
export function detectNodeVersion(): string {
  const shellFolders = (process.env.PATH ?? "")
    .split(delimiter)
    .filter((folder) => !folder.includes("node_modules"));
  const env = { ...process.env, PATH: shellFolders.join(delimiter) };
  const { status, stdout } = spawnSync("node", ["--version"], { env, encoding: "utf8" });
  return status === 0 ? stdout.trim().replace(/^v/, "") : process.versions.node;
}

/** Node runs TypeScript without a flag since 22.18 and 23.6. */
export function stripsTypes(nodeVersion: string): boolean {
  const [major = 0, minor = 0] = nodeVersion.split(".").map(Number);
  return major > 23 || (major === 23 && minor >= 6) || (major === 22 && minor >= 18);
}
