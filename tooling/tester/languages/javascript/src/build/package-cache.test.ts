import {
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { BuildCache } from "@gossip-glomers/host/build/build-cache";
import { CompileError } from "@gossip-glomers/host/compile-error";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import { expect, test } from "vitest";
import { buildModules } from "./build-modules.ts";
import { ModuleGraph } from "./module-graph.ts";
import { PackageCache } from "./package-cache.ts";

const createDirectory = useTempDirectories();

const INSTALLED = "app/node_modules/installed";

const FILES = {
  "app/package.json": "{}",
  "app/main.js": 'import "installed"; import "linked";',
  "app/other.js": 'import "installed/next.js";',
  [`${INSTALLED}/package.json`]: "{}",
  [`${INSTALLED}/index.js`]: 'require("./value"); require("shared"); try { require("optional"); } catch {}',
  [`${INSTALLED}/value/index.js`]: 'exports.value = "old";',
  [`${INSTALLED}/next.js`]: 'export const value = "next";',
  "app/node_modules/shared/package.json": "{}",
  "app/node_modules/shared/index.js": "",
  "linked/package.json": '{ "main": "index.ts" }',
  "linked/index.ts": "export class Counter { count?: number; step = 1 }",
};

class Project {
  readonly root = createDirectory().path;
  readonly #cacheFolder = join(this.root, "cache");

  constructor() {
    for (const [path, text] of Object.entries(FILES)) this.write(path, text);
    symlinkSync(join(this.root, "linked"), join(this.root, "app/node_modules/linked"));
  }

  /** Gives every file the same time, as a package's archive does. */
  write(path: string, text: string): void {
    const file = join(this.root, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    utimesSync(file, 1, 1);
  }

  openCache(buildId = "one"): PackageCache {
    return new PackageCache(new BuildCache(this.#cacheFolder), buildId);
  }

  build(cache: PackageCache | null = this.openCache(), entry = "app/main.js") {
    return buildModules(new ModuleGraph(join(this.root, entry)), { directory: this.root }, cache);
  }

  listEntries(): string[] {
    return readdirSync(this.#cacheFolder).map((name) => join(this.#cacheFolder, name));
  }

  /** Builds, and counts the packages whose entries were added or replaced. */
  async countCompiledPackages(cache = this.openCache()): Promise<number> {
    const identify = () => this.listEntries().map((path) => `${path} ${statSync(path).ino}`);
    const before = identify();
    expect(await this.build(cache)).toEqual(await this.build(null));
    return identify().filter((entry) => !before.includes(entry)).length;
  }
}

test("a build compiles only the packages that have changed", async () => {
  const project = new Project();
  await project.build();
  project.write("app/main.js", `${FILES["app/main.js"]} console.error("edited");`);
  expect(await project.countCompiledPackages()).toBe(0);
  project.write(`${INSTALLED}/value/index.js`, "");
  expect(await project.countCompiledPackages()).toBe(1);
});

test.each([
  ["an edit that keeps the size and time", `${INSTALLED}/value/index.js`, 'exports.value = "new";'],
  ["an upgrade that changes the exports", `${INSTALLED}/package.json`, '{ "exports": "./next.js" }'],
  ["an upgrade that changes the format", `${INSTALLED}/package.json`, '{ "type": "module" }'],
  ["a file that shadows a folder", `${INSTALLED}/value.js`, ""],
  ["a nearer copy of a package", `${INSTALLED}/node_modules/shared/index.js`, ""],
  ["a newly installed optional package", "app/node_modules/optional/index.js", ""],
  ["an edit of a linked package", "linked/index.ts", "export class Counter { count?: number; step = 2 }"],
  ["a linked package's new settings", "linked/tsconfig.json", '{ "compilerOptions": { "target": "es6" } }'],
])("the next build sees %s", async (_, path, text) => {
  const project = new Project();
  const before = await project.build();
  project.write(path, text);
  const after = await project.build();
  expect(after).not.toEqual(before);
  expect(after).toEqual(await project.build(null));
});

test("the next build follows a link to its new target", async () => {
  const project = new Project();
  await project.build();
  project.write("upgraded/index.js", "");
  const link = join(project.root, "app/node_modules/linked");
  rmSync(link, { recursive: true });
  symlinkSync(join(project.root, "upgraded"), link);
  expect(await project.build()).toContainEqual(expect.objectContaining({ userPath: "upgraded/index.js" }));
});

test("a syntax error in a cached package fails every build", async () => {
  const project = new Project();
  await project.build();
  project.write(`${INSTALLED}/value/index.js`, "const = 1;");
  await expect(project.build()).rejects.toThrow(CompileError);
  await expect(project.build()).rejects.toThrow(CompileError);
});

test("two versions of glomers neither share nor replace each other's entries", async () => {
  const project = new Project();
  await project.build();
  // The linked package is the user's own code, which has no entry.
  expect(await project.countCompiledPackages(project.openCache("two"))).toBe(2);
  expect(await project.countCompiledPackages()).toBe(0);
});

test.each([
  ["an empty", () => ""],
  ["a truncated", (text: string) => text.slice(0, -10)],
  ["an altered", (text: string) => text.replace('"old"', '"odd"')],
])("%s entry is ignored and repaired", async (_, damage) => {
  const project = new Project();
  await project.build();
  for (const path of project.listEntries())
    writeFileSync(path, damage(readFileSync(path, "latin1")), "latin1");
  expect(await project.countCompiledPackages()).toBeGreaterThan(0);
  expect(await project.countCompiledPackages()).toBe(0);
});

test("concurrent builds that use different files of a package leave a correct cache", async () => {
  const project = new Project();
  const entries = ["app/main.js", "app/other.js"];
  const expected = await Promise.all(entries.map((entry) => project.build(null, entry)));
  const buildBoth = () => Promise.all(entries.map((entry) => project.build(project.openCache(), entry)));
  expect(await buildBoth()).toEqual(expected);
  expect(await buildBoth()).toEqual(expected);
  expect(await project.countCompiledPackages()).toBe(0);
});

test.each([
  ["export {}; // Layers require services.", false],
  ['import { createRequire } from "node:module"; createRequire(import.meta.url)(name);', true],
  ["export const load = (name) => import(name);", true],
  ["require(name);", true],
])("whether a cached file may compute an import: %s", async (code, mayComputeSpecifier) => {
  const project = new Project();
  project.write(`${INSTALLED}/index.js`, code);
  await project.build();
  expect((await project.build())[1]).toMatchObject({ mayComputeSpecifier });
});
