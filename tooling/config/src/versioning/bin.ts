/** The root's script `changeset`: the command line of Changesets, whose plans then have the inherited changesets too. */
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
// Only a successful `version` has consumed them.
for (const file of files) rmSync(file, { force: true });
if (error !== undefined) throw error;
if (args[0] === "version" && status === 0) await updateRootVersion();
process.exitCode = status ?? 1;

/**
 * Changesets leaves the root alone, but npm installs it as `glomers` from a clone or a git URL. The suffix tells it
 * from the published package of that name.
 */
async function updateRootVersion(): Promise<void> {
  const { rootDir, packages } = await getPackages(process.cwd());
  const path = join(rootDir, "package.json");
  const manifest = JSON.parse(readFileSync(path, "utf8"));
  const published = packages.find(({ packageJson }) => packageJson.name === manifest.name);
  if (published === undefined) return;
  const version = `${published.packageJson.version}-git`;
  writeFileSync(path, `${JSON.stringify({ ...manifest, version }, null, 2)}\n`);
}

/**
 * Changesets names the commit that added each changeset, and deepens a shallow clone until it has found them all. If the
 * clone's origin is shallow too, that never ends. So we fetch only once. Outside a repository, it names no commits.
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
