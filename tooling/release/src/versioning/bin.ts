/**
 * The root's `changeset` script. It wraps the Changesets CLI, and adds the inherited changesets to the
 * release plan.
 */
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import { readChangesets } from "@changesets/read";
import { getPackages } from "@manypkg/get-packages";
import { type Changeset, listInheritedChangesets } from "./inherited.ts";

const PLANNING_COMMANDS = ["status", "version"];

const args = process.argv.slice(2);
const files = PLANNING_COMMANDS.includes(args[0] ?? "") ? await writeInheritedChangesets() : [];
const env = args[0] === "version" ? fetchOrHideHistory(process.env) : process.env;
const { status, error } = spawnSync("changeset", args, { stdio: "inherit", env });
// Delete the inherited changesets, because only a successful `version` consumes them.
for (const file of files) rmSync(file, { force: true });
if (error !== undefined) throw error;
if (args[0] === "version" && status === 0) await updatePrivateVersions();
process.exitCode = status ?? 1;

/** Copies the version of `glomers` to the two private packages that show it, which Changesets ignores. */
async function updatePrivateVersions(): Promise<void> {
  const { rootDir, packages } = await getPackages(process.cwd());
  const version = packages.find(({ packageJson }) => packageJson.name === "glomers")?.packageJson.version;
  if (version === undefined) return;
  // npm installs the root package from a clone or a git URL. The suffix tells it from the published one.
  writeVersion(rootDir, `${version}-git`);
  // `glomers --version` prints the version of the CLI's package.
  writeVersion(join(rootDir, "tooling/tester/cli"), version);
}

function writeVersion(folder: string, version: string): void {
  const path = join(folder, "package.json");
  const manifest = JSON.parse(readFileSync(path, "utf8"));
  writeFileSync(path, `${JSON.stringify({ ...manifest, version }, null, 2)}\n`);
}

/**
 * Tries once to fetch a shallow clone's full history. If that fails, returns an environment that hides the
 * repository, so that Changesets cites no commits. Changesets would otherwise keep deepening the clone to
 * find each changeset's commit, which never ends if the origin is shallow too.
 */
function fetchOrHideHistory(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (!isShallowClone()) return env;
  spawnSync("git", ["fetch", "--quiet", "--unshallow"], { stdio: "inherit" });
  if (!isShallowClone()) return env;
  process.stderr.write("This clone cannot get the whole history, so the changelogs will name no commits.\n");
  return { ...env, GIT_DIR: devNull };
}

function isShallowClone(): boolean {
  const { stdout } = spawnSync("git", ["rev-parse", "--is-shallow-repository"], { encoding: "utf8" });
  return stdout?.trim() === "true";
}

/** @returns the paths of the new files */
async function writeInheritedChangesets(): Promise<readonly string[]> {
  const { rootDir, packages } = await getPackages(process.cwd());
  const paths: string[] = [];
  for (const changeset of listInheritedChangesets(await readChangesets(rootDir), packages)) {
    const path = join(rootDir, ".changeset", `${changeset.id}.md`);
    writeFileSync(path, formatChangeset(changeset));
    paths.push(path);
  }
  return paths;
}

function formatChangeset({ releases, summary }: Changeset): string {
  const bumps = releases.map(({ name, type }) => `"${name}": ${type}`);
  return ["---", ...bumps, "---", "", summary, ""].join("\n");
}
