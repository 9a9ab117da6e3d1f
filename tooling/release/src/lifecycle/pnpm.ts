/** Runs pnpm from a lifecycle script, also if npm has started that script on a machine without pnpm. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

export const root: string = resolve(import.meta.dirname, "../../../..");

/** The package manager that runs the script, such as `npm` or `pnpm`. */
export const packageManager: string | undefined = process.env.npm_config_user_agent?.split("/")[0];

/** npm exports its options as variables. These would make npx install pnpm elsewhere, or not at all. */
const OUTER_OPTIONS = /^npm_config_(dry_run|global|json|location|prefix)$/;

/** Exits if pnpm fails. Its output goes to stderr, because `npm pack` prints the tarball's name on stdout. */
export function runPnpm(...args: readonly string[]): void {
  const [command = "", ...leadingArgs] =
    packageManager === "pnpm" ? ["pnpm"] : ["npx", "-y", readPinnedPnpm()];
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !OUTER_OPTIONS.test(name)));
  const { status, error } = spawnSync(command, [...leadingArgs, ...args], { env, stdio: ["inherit", 2, 2] });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}

/** Returns `packageManager` without the checksum that Corepack may append. */
function readPinnedPnpm(): string {
  const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  return manifest.packageManager.replace(/\+.*/, "");
}
