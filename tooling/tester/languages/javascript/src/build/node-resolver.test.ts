import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { resolveMainModule, searchWithoutAliases } from "./node-resolver.ts";

/** Returns the folder of a package that has not been built. A file of the same name lies beside it. */
function createPackage(manifest: object, prefix = "glomers-package-"): string {
  const parent = mkdtempSync(join(tmpdir(), prefix));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, "echo");
  mkdirSync(folder);
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(parent, "echo.js"), "");
  return folder;
}

it.each<[manifest: object, module: string]>([
  [{ exports: "./a.js" }, "a.js"],
  [{ exports: { ".": { types: "./a.d.ts", default: "./a.js" } } }, "a.js"],
  [{ exports: { ".": { require: "./a.cjs", node: { import: "./a.mjs" } } } }, "a.mjs"],
  [{ exports: { ".": [{ browser: "./b.js" }, "./a.js"], "./x": "./x.js" } }, "a.js"],
  [{ main: "main.js" }, "main.js"],
  [{}, "index.js"],
])("the main module of %j is %s, before and after the build", async (manifest, module) => {
  const folder = createPackage(manifest);
  const path = join(folder, module);
  expect(await resolveMainModule(folder)).toEqual({ path, exists: false });
  writeFileSync(path, "");
  expect(await resolveMainModule(folder)).toEqual({ path, exists: true });
});

it.each([{ exports: {} }, { exports: { "./x": "./x.js" } }, { exports: { ".": { require: "./a.cjs" } } }])(
  "a package with %j has no main module",
  async (manifest) => {
    expect(await resolveMainModule(createPackage(manifest))).toBeNull();
  },
);

it("resolves a package and an import if package.json has a byte order mark", async () => {
  const folder = createPackage({});
  const path = join(folder, "main.js");
  writeFileSync(join(folder, "package.json"), '\ufeff{ "main": "main.js" }');
  writeFileSync(path, "");
  expect(await resolveMainModule(folder)).toEqual({ path, exists: true });
  expect(searchWithoutAliases(join(folder, "a.js"), "./main.js")).toBe(realpathSync(path));
});

it("resolves a package and an import in a folder whose name contains #", async () => {
  const folder = createPackage({ main: "main.js" }, "Challenge #1");
  const path = join(folder, "main.js");
  writeFileSync(path, "");
  expect(await resolveMainModule(folder)).toEqual({ path, exists: true });
  expect(searchWithoutAliases(join(folder, "node.js"), "./main.js")).toBe(realpathSync(path));
});
