/** Each test copies this workspace's manifests and changesets config, and marks the packages as released. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { publishedPackages, readManifest } from "@gossip-glomers/release/published";
import { getPackages } from "@manypkg/get-packages";
import { afterEach, beforeEach, expect, test } from "vitest";
import { findMissingReleases, listPackagesToName } from "./missing-releases.ts";

const root = resolve(import.meta.dirname, "../../../..");
let copy: string;

beforeEach(async () => {
  copy = mkdtempSync(join(tmpdir(), "glomers-changesets-"));
  const { packages } = await getPackages(root);
  const manifests = packages.map(({ relativeDir }) => join(relativeDir, "package.json"));
  for (const path of ["package.json", "pnpm-workspace.yaml", ".changeset/config.json", ...manifests]) {
    cpSync(join(root, path), join(copy, path));
  }
  for (const { folder } of publishedPackages(copy)) {
    // Use 1.0.0, where a caret range accepts patch releases. No dependent then needs a release just to update
    // its range.
    const manifest = { ...readManifest(join(folder, "package.json")), version: "1.0.0" };
    writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
    writeFileSync(join(folder, "CHANGELOG.md"), "# Changelog\n\n## 1.0.0\n");
  }
  runGit("init", "--initial-branch=main");
  commit();
});
afterEach(() => rmSync(copy, { recursive: true, force: true }));

function runGit(...args: readonly string[]): void {
  const config = ["user.name=test", "user.email=test@example.com", "commit.gpgsign=false"];
  execFileSync("git", [...config.flatMap((entry) => ["-c", entry]), ...args], { cwd: copy, stdio: "pipe" });
}

function commit(): void {
  runGit("add", "--all");
  runGit("commit", "--message", "change");
}

function change(path: string, text = "changed\n"): void {
  mkdirSync(dirname(join(copy, path)), { recursive: true });
  writeFileSync(join(copy, path), text);
  commit();
}

function addChangeset(name: string, bump = "patch"): void {
  change(`.changeset/${name.replace(/\W/g, "")}.md`, `---\n"${name}": ${bump}\n---\n\nFix a bug.\n`);
}

async function listMissing(): Promise<readonly string[]> {
  const missing = await findMissingReleases(copy);
  return missing.map(({ name }) => name.replace("@gossip-glomers/", "")).sort();
}

test("a fix to protocol needs a release of every bin, and one changeset gives them all", async () => {
  change("packages/protocol/src/node.ts");
  const bins = publishedPackages(copy).filter(({ manifest }) => manifest.bin !== undefined);
  expect(await listMissing()).toEqual([...bins.map(({ folder }) => basename(folder)), "protocol"].sort());
  addChangeset("@gossip-glomers/protocol");
  expect(await listMissing()).toEqual([]);
});

test("a fix to a solution needs a release of glomers, and one changeset gives both", async () => {
  change("packages/kafka/src/parts/5a.ts");
  const missing = await findMissingReleases(copy);
  expect(missing).toContainEqual({ name: "glomers", changed: ["@gossip-glomers/kafka"] });
  addChangeset("@gossip-glomers/kafka");
  expect(await listMissing()).toEqual([]);
});

test("a change to a private package needs only a changeset for glomers", async () => {
  change("tooling/tester/core/checkers/src/verdict.ts");
  expect(await listMissing()).toEqual(["glomers"]);
  addChangeset("glomers");
  expect(await listMissing()).toEqual([]);
});

test("a changeset for glomers appears once in its changelog, and the CLI gets the new version", {
  tags: "nightly",
}, () => {
  addChangeset("glomers");
  makeVersionsIn(copy);
  const changelog = readFileSync(join(copy, "tooling/glomers/CHANGELOG.md"), "utf8");
  expect(changelog.match(/Fix a bug/g)).toHaveLength(1);
  expect(readManifest(join(copy, "tooling/tester/cli/package.json")).version).toBe("1.0.1");
});

test("correcting a changelog does not hide an unreleased change", async () => {
  change("packages/echo/src/server.ts");
  change("packages/echo/CHANGELOG.md", "# Changelog\n\n## 1.0.0\n\n- A corrected entry.\n");
  expect(await listMissing()).toContain("echo");
});

test("tests and documentation need no release", async () => {
  change("packages/protocol/src/node.test.ts");
  change("packages/protocol/README.md");
  change("tooling/tester/core/checkers/test/corpus/history.edn");
  expect(await listMissing()).toEqual([]);
});

test("only the root's script makes versions, and a break then reaches no user as a patch", () => {
  addChangeset("@gossip-glomers/protocol", "major");
  symlinkSync(join(root, "tooling/release/src"), join(copy, "tooling/release/src"));
  const PATH = [join(root, "node_modules/.bin"), process.env.PATH].join(delimiter);
  const options = { cwd: copy, env: { ...process.env, PATH }, encoding: "utf8" } as const;

  const bypassed = spawnSync("changeset", ["version"], options);
  expect(bypassed.status).toBe(1);
  expect(bypassed.stdout + bypassed.stderr).toContain("Run `pnpm changeset version`");

  execFileSync(process.execPath, ["tooling/release/src/versioning/bin.ts", "version"], options);
  for (const { manifest, folder } of publishedPackages(copy)) {
    expect(manifest).toMatchObject({ version: "2.0.0" });
    const changelog = readFileSync(join(folder, "CHANGELOG.md"), "utf8");
    const isChanged = manifest.name === "@gossip-glomers/protocol";
    expect(changelog.includes("Fix a bug.")).toBe(isChanged);
    expect(changelog.includes("see the changelog of `@gossip-glomers/protocol`")).toBe(!isChanged);
  }
  expect(readManifest(join(copy, "package.json")).version).toBe("2.0.0-git");
});

/** @returns the changelog of echo */
function makeVersionsIn(clone: string): string {
  symlinkSync(join(root, "tooling/release/src"), join(clone, "tooling/release/src"));
  const PATH = [join(root, "node_modules/.bin"), process.env.PATH].join(delimiter);
  const options = { cwd: clone, env: { ...process.env, PATH }, timeout: HANG_TIMEOUT_MS };
  execFileSync(process.execPath, ["tooling/release/src/versioning/bin.ts", "version"], options);
  return readFileSync(join(clone, "packages/echo/CHANGELOG.md"), "utf8");
}

test("a patch of a solution raises only that solution, and the CLI, which bundles it", {
  tags: "nightly",
}, () => {
  addChangeset("@gossip-glomers/kafka");
  makeVersionsIn(copy);
  const raised = publishedPackages(copy).filter(({ manifest }) => manifest.version !== "1.0.0");
  expect(raised.map(({ folder }) => basename(folder)).sort()).toEqual(["glomers", "kafka"]);
});

test("the changelog of a first version has only its changeset, without a commit or a new peer", {
  tags: "nightly",
}, () => {
  const manifest = { ...readManifest(join(copy, "packages/echo/package.json")), version: "0.0.0" };
  rmSync(join(copy, "packages/echo/CHANGELOG.md"));
  change("packages/echo/package.json", JSON.stringify(manifest));
  addChangeset("@gossip-glomers/echo", "minor");
  addChangeset("@gossip-glomers/protocol", "major");
  expect(makeVersionsIn(copy)).toBe(
    "# @gossip-glomers/echo\n\n## 0.1.0\n\n### Minor Changes\n\n- Fix a bug.\n",
  );
});

test("the root's script deepens a shallow checkout, so that the changelog names the commit", {
  tags: "nightly",
}, () => {
  addChangeset("@gossip-glomers/echo");
  const hash = execFileSync("git", ["rev-parse", "HEAD"], { cwd: copy, encoding: "utf8" }).slice(0, 7);
  change("README.md");
  runGit("clone", "--depth", "1", pathToFileURL(copy).href, "checkout");
  expect(makeVersionsIn(join(copy, "checkout"))).toContain(`${hash}: Fix a bug.`);
});

test("the root's script makes versions in a clone of a shallow checkout, which cannot be deepened", {
  tags: "nightly",
}, () => {
  addChangeset("@gossip-glomers/echo");
  runGit("clone", "--depth", "1", pathToFileURL(copy).href, "checkout");
  runGit("clone", "checkout", "clone");
  expect(makeVersionsIn(join(copy, "clone"))).toContain("Fix a bug.");
});

test.each([
  ["packages/protocol", "@gossip-glomers/protocol"],
  ...includeIfNightly(
    ["packages/kafka", "@gossip-glomers/kafka"],
    ["tooling/tester/core/checkers", "glomers"],
  ),
])("the suggested changeset for %s names only %s, and is enough", async (folder, name) => {
  change(`${folder}/src/index.ts`);
  expect(listPackagesToName(copy, await findMissingReleases(copy))).toEqual([name]);
  addChangeset(name);
  expect(await listMissing()).toEqual([]);
});

function writeEmptyChangeset(): void {
  execFileSync(join(root, "node_modules/.bin/changeset"), ["--empty"], { cwd: copy });
}

test("an empty changeset covers a refactoring before and after the next release, but no later edit", async () => {
  change("packages/protocol/src/node.ts");
  writeEmptyChangeset();
  expect(await listMissing()).toEqual([]);
  commit();
  expect(await listMissing()).toEqual([]);

  addChangeset("@gossip-glomers/kafka");
  expect(makeVersionsIn(copy)).toBe("# Changelog\n\n## 1.0.0\n");
  commit();
  expect(await listMissing()).toEqual([]);
  change("packages/protocol/src/node.ts", "changed again\n");
  expect(await listMissing()).toContain("protocol");
});

test("an empty changeset covers its whole pull request, but not the next one", async () => {
  for (const name of ["echo", "kafka"]) {
    runGit("switch", "--create", name, "main");
    change(`.changeset/${name}.md`, "---\n---\n");
    change(`packages/${name}/src/server.ts`);
    expect(await listMissing()).toEqual([]);
  }
  runGit("switch", "main");
  for (const name of ["echo", "kafka"]) runGit("merge", "--no-ff", "--no-edit", name);
  expect(await listMissing()).toEqual([]);

  runGit("switch", "--create", "next");
  change("packages/txn/src/server.ts");
  expect(await listMissing()).toEqual(["glomers", "txn"]);
});

test("an empty changeset does not cover a new package", { tags: "nightly" }, async () => {
  change("packages/new/package.json", '{ "name": "@gossip-glomers/new", "version": "0.0.0" }');
  writeEmptyChangeset();
  expect(await listMissing()).toEqual(["new"]);
});

test.each([
  { folder: "packages/protocol", field: "devDependencies", key: "zod", needsChangeset: false },
  { folder: "packages/protocol", field: "dependencies", key: "zod", needsChangeset: true },
  ...includeIfNightly(
    { folder: "tooling/tester/cli", field: "devDependencies", key: "axe-core", needsChangeset: false },
    {
      folder: "tooling/tester/languages/javascript",
      field: "dependencies",
      key: "acorn",
      needsChangeset: false,
    },
    { folder: "tooling/tester/languages/host", field: "dependencies", key: "added", needsChangeset: true },
    { folder: "packages/protocol", field: "peerDependencies", key: "zod", needsChangeset: true },
    { folder: "packages/protocol", field: "exports", key: "./added", needsChangeset: true },
  ),
])("setting $key in $field of $folder needs a changeset: $needsChangeset", async (edit) => {
  const path = join(edit.folder, "package.json");
  const manifest = JSON.parse(readFileSync(join(copy, path), "utf8"));
  manifest[edit.field] = { ...manifest[edit.field], [edit.key]: "^99.0.0" };
  change(path, JSON.stringify(manifest));
  expect((await listMissing()).includes("glomers")).toBe(edit.needsChangeset);
});
