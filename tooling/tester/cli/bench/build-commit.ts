/** Builds `glomers` as it was at a commit of this repository, for a benchmark to compare with. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const REPOSITORY = fileURLToPath(new URL("../../../..", import.meta.url));

const PNPM = ["-y", "pnpm@12"];

/** The executable that users get, within a built clone. */
const BIN = "tooling/glomers/dist/bin.js";

export const OWN_BIN: string = join(REPOSITORY, BIN);

/**
 * Returns the path of another build's executable.
 *
 * @param build - the folder of a built clone, or a commit, which is then built in `scratch`
 */
export function findOrBuild(build: string, scratch: string): string {
  if (!existsSync(build)) return buildCommit(build, join(scratch, "other-build"));
  const bin = resolve(build, BIN);
  if (!existsSync(bin)) throw new Error(`${build} has no ${BIN}. Name a built clone, or a commit.`);
  return bin;
}

/** Clones the repository into `folder`, builds it there, and returns the path of the executable. */
export function buildCommit(commit: string, folder: string): string {
  process.stderr.write(`Building ${commit}\n`);
  mkdirSync(folder, { recursive: true });
  const run = (command: string, args: readonly string[]): void => {
    execFileSync(command, args, { cwd: folder, stdio: ["ignore", process.stderr, process.stderr] });
  };
  run("git", ["clone", "--quiet", "--shared", "--no-checkout", REPOSITORY, "."]);
  run("git", ["checkout", "--quiet", "--detach", commit]);
  run("npx", [...PNPM, "install", "--frozen-lockfile"]);
  run("npx", [...PNPM, "exec", "turbo", "run", "build", "--filter=glomers", "--output-logs=errors-only"]);
  return join(folder, BIN);
}
