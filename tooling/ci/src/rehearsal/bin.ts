/**
 * Rehearses two releases of HEAD against a local registry. An npm project and a pnpm project install the
 * first release, and then update to the second. The second release bumps the protocol package's minor
 * version. Before 1.0.0, such a bump may be breaking. To simulate a late fix, each release adds an empty
 * changeset between versioning and publishing.
 */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { publishedPackages } from "@gossip-glomers/release/published";
import { parse } from "yaml";
import { findRegistryInstall } from "../documented-installs.ts";
import { consumerEnv } from "../packages/consumer.ts";
import { startRegistry } from "./registry.ts";
import { run } from "./run.ts";
import {
  checkOneNodeClass,
  installGlobally,
  installInNewProject,
  type Project,
  readInstalledFile,
} from "./user.ts";

const KV_CLIENT = "@gossip-glomers/kv-client";
/** A solution that has both libraries as peers. */
const KAFKA = "@gossip-glomers/kafka";
const CHANGE = "A change that users notice.";

const folder = mkdtempSync(join(tmpdir(), "glomers-rehearsal-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130));
process.on("SIGTERM", () => process.exit(143));

const root = { cwd: resolve(import.meta.dirname, "../../../.."), env: process.env };
const repository = await run(root, "git", "rev-parse", "--path-format=absolute", "--git-common-dir");
const env = {
  ...consumerEnv(process.env, process.execPath),
  GITHUB_REPOSITORY: "example/glomers",
  TURBO_CACHE_DIR: join(dirname(repository), ".turbo", "cache"),
};
const clone = { cwd: join(folder, "clone"), env };
await run(root, "git", "clone", "--quiet", root.cwd, clone.cwd);
await run(clone, "pnpm", "install", "--frozen-lockfile");
const registry = await startRegistry(join(folder, "registry"), env);
const names = publishedPackages(clone.cwd).map(({ manifest }) => manifest.name);

await release();
print("The first release is published");
const projects: Project[] = [];
for (const manager of ["npm", "pnpm"] as const) {
  const project = await installInNewProject(
    { manager, cwd: join(folder, manager), env: registry.env },
    names,
  );
  await checkOneNodeClass(project, names);
  if (manager === "npm") {
    await followPages(project);
    await followPagesWithoutPeers(project);
  }
  projects.push(project);
  print(`${manager} installs every package`);
}
const globalPrefix = { cwd: join(folder, "global"), env: registry.env };
await installGlobally(globalPrefix, KAFKA, "glomers-kafka");
print("npm installs a solution globally");

writeFileSync(
  join(clone.cwd, ".changeset/rehearsal.md"),
  `---\n"@gossip-glomers/protocol": minor\n---\n\n${CHANGE}\n`,
);
await release();
print("The second release is published");
for (const project of projects) {
  const { manager } = project;
  await run(project, manager, "update");
  await checkOneNodeClass(project, names);
  print(`After \`${manager} update\`, there is one Node class, and the user's code compiles`);

  await run(project, manager, "add", ...names.map((name) => `${name}@latest`));
  await checkOneNodeClass(project, names);
  checkChangelogs(project);
  print(`${manager} upgrades to the second release, and each changelog names the change`);

  for (const name of [KV_CLIENT, KAFKA]) {
    const cwd = join(folder, `${manager}-${basename(name)}`);
    const alone = await installInNewProject({ ...project, cwd }, [name]);
    await run(alone, "node", "--input-type=module", "-e", `import "${name}";`);
    print(`${manager} installs ${name} alone`);
  }
}
await installGlobally(globalPrefix, KAFKA, "glomers-kafka");
print("npm upgrades a global solution to the second release");

/** Runs the same steps as the Release workflow. */
async function release(): Promise<void> {
  if (await hasPendingChangesets()) {
    await assert.rejects(run(clone, "bash", ".ci/ready-to-publish"), /there are changesets/);
    await run(clone, "git", "restore", ".");
    await run(clone, "pnpm", "changeset", "version");
  }
  await run(clone, "pnpm", "changeset", "--empty");
  assert.equal(await hasPendingChangesets(), false, "An empty changeset stops the release.");
  await run(clone, "bash", ".ci/ready-to-publish");
  const publisher = { ...clone, env: registry.env };
  // Check that no other configuration overrides the local registry, so that nothing is published for real.
  for (const manager of ["npm", "pnpm"]) {
    assert.equal(await run(publisher, manager, "config", "get", "registry"), registry.url);
    assert.match(
      await run(publisher, manager, "config", "get", "@gossip-glomers:registry"),
      /^(undefined)?$/,
    );
  }
  await run(publisher, "pnpm", "changeset", "publish", "--no-git-tag");
  // Undo the edits that `.ci/ready-to-publish` made, because the release commit does not include them.
  await run(clone, "git", "restore", ".");
}

/**
 * Runs the scripts of the workflow's first job, and returns whether any changeset remains. The workflow
 * publishes only if none does.
 */
async function hasPendingChangesets(): Promise<boolean> {
  const workflow = parse(readFileSync(join(clone.cwd, ".github/workflows/release.yml"), "utf8"));
  const steps: readonly { readonly run?: string }[] = workflow.jobs.mode.steps;
  await run(clone, "git", "add", "--all");
  for (const step of steps) {
    if (step.run !== undefined) await run(clone, "bash", "-ec", step.run);
  }
  const files = readdirSync(join(clone.cwd, ".changeset"));
  // Undo the scripts' edits, because the next job gets a fresh checkout.
  await run(clone, "git", "restore", ".");
  return files.some((file) => file.endsWith(".md"));
}

/** Runs the install command from each package's published README in an empty project. */
async function followPages(project: Project): Promise<void> {
  for (const name of names) {
    const page = readInstalledFile(project, name, "README.md");
    assert.ok(!page.includes("Not on npm"), `The page of ${name} says that it is not on npm.`);
    const command = findRegistryInstall(page, name);
    const cwd = join(folder, `page-${basename(name)}`);
    mkdirSync(cwd);
    writeFileSync(join(cwd, "package.json"), "{}");
    const place = { cwd, env: { ...project.env, npm_config_prefix: cwd } };
    await run(place, "sh", "-c", command);
    if (command.includes("--global")) {
      const [bin = ""] = readdirSync(join(cwd, "bin"));
      await run(place, join(cwd, "bin", bin), "--version");
    } else {
      await run(place, "node", "--input-type=module", "-e", `import "${name}";`);
    }
    print(`\`${command}\` works`);
  }
}

/** Like Yarn 1, `--legacy-peer-deps` installs only the peers that the command names. */
async function followPagesWithoutPeers(project: Project): Promise<void> {
  for (const name of [KV_CLIENT, KAFKA]) {
    const pageCommand = findRegistryInstall(readInstalledFile(project, name, "README.md"), name);
    const command = `${pageCommand.replace(" --global", "")} --legacy-peer-deps`;
    const place = { cwd: join(folder, `without-peers-${basename(name)}`), env: project.env };
    mkdirSync(place.cwd);
    writeFileSync(join(place.cwd, "package.json"), "{}");
    await run(place, "sh", "-c", command);
    await run(place, "node", "--input-type=module", "-e", `import "${name}";`);
    print(`\`${command}\` works`);
  }
}

/**
 * Checks that protocol's changelog describes the change, and that every other changelog names protocol. Every
 * published package bundles protocol or has it as a peer.
 */
function checkChangelogs(project: Project): void {
  for (const name of names) {
    const [, newestEntry = ""] = readInstalledFile(project, name, "CHANGELOG.md").split(/^## /m);
    const expected = name === "@gossip-glomers/protocol" ? CHANGE : "Update `@gossip-glomers/protocol`.";
    assert.ok(newestEntry.includes(expected), `The changelog of ${name} lacks the change: ${newestEntry}`);
  }
}

function print(line: string): void {
  process.stdout.write(`✓ ${line}\n`);
}
