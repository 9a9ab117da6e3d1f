import { join, relative } from "node:path";
import { createProject, type ProjectFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { resolveSpecifier } from "../build/resolve.ts";
import { findCompilerSettings, listConfigFiles } from "./tsconfig.ts";

const OLD = { compilerOptions: { target: "ES2020" } };
const LEGACY = { compilerOptions: { experimentalDecorators: true } };

it.each<[config: string, files: ProjectFiles, definesFields: boolean]>([
  ["is missing", {}, true],
  ["has no target", { "tsconfig.json": {} }, true],
  ["has an old target", { "tsconfig.json": OLD }, false],
  ["has a new target", { "tsconfig.json": { compilerOptions: { target: "es2022" } } }, true],
  ["says so", { "tsconfig.json": { compilerOptions: { useDefineForClassFields: false } } }, false],
  ["has comments", { "tsconfig.json": '{ // old\n"compilerOptions": { "target": "es5", }, }' }, false],
  ["is no JSON", { "tsconfig.json": "<<<<<<< HEAD" }, true],
  ["has the wrong types", { "tsconfig.json": { include: 1, extends: {}, compilerOptions: "x" } }, true],
  ["is meant for other files", { "tsconfig.json": { ...OLD, include: ["web"] } }, true],
  ["lists only the entry point", { "tsconfig.json": { ...OLD, files: ["src/main.ts"] } }, false],
  ["extends a file", { "tsconfig.json": { extends: "./a/base" }, "a/base.json": OLD }, false],
  ["extends itself", { "tsconfig.json": { ...OLD, extends: "./tsconfig.json" } }, false],
  ["extends a package", { "tsconfig.json": { extends: "a" }, "node_modules/a/tsconfig.json": OLD }, false],
  ["extends a missing package", { "tsconfig.json": { ...OLD, extends: "@tsconfig/node20" } }, false],
  [
    "extends a file that extends a missing package",
    { "tsconfig.json": { extends: ["./base.json"] }, "base.json": { ...OLD, extends: "missing" } },
    false,
  ],
  [
    "refers to the project that has the file",
    { "tsconfig.json": { files: [], references: [{ path: "./node.json" }] }, "node.json": OLD },
    false,
  ],
])("if tsconfig.json %s, with %j, class fields are defined: %s", (_, files, definesFields) => {
  const folder = createProject(files);
  const settings = findCompilerSettings(join(folder, "src/model.ts"), join(folder, "src/main.ts"));
  expect(settings.useDefineForClassFields).toBe(definesFields);
});

it.each<[files: ProjectFiles, isLegacy: boolean]>([
  [{ "deno.json": LEGACY, "tsconfig.json": {} }, true],
  [{ "deno.jsonc": { tasks: {} }, "tsconfig.json": LEGACY }, true],
  [{ "deno.json": {} }, false],
])("with %j, decorators are the legacy ones: %s", (files, isLegacy) => {
  const path = join(createProject(files), "main.ts");
  expect(findCompilerSettings(path, path).experimentalDecorators).toBe(isLegacy);
});

const withPaths = (paths: object, rest: object = {}): ProjectFiles => ({
  "tsconfig.json": { compilerOptions: { paths }, ...rest },
});

const BASE_URL = { "tsconfig.json": { compilerOptions: { baseUrl: "src" } } };

it.each<[rule: string, specifier: string, files: ProjectFiles, target: string | null]>([
  ["an alias has a star", "@/log", withPaths({ "@/*": ["./none/*", "./src/*"] }), "src/log.ts"],
  ["baseUrl is searched", "log.js", BASE_URL, "src/log.ts"],
  ["an alias goes before a package", "uuid", withPaths({ uuid: ["./src/log.ts"] }), "src/log.ts"],
  [
    "an alias for other files goes after a package",
    "uuid",
    withPaths({ uuid: ["./src/log.ts"] }, { include: ["web"] }),
    "node_modules/uuid/exported.js",
  ],
  [
    "an alias for other files still works",
    "log",
    withPaths({ log: ["./src/log"] }, { files: [] }),
    "src/log.ts",
  ],
  [
    "an alias to types is skipped",
    "uuid",
    { ...withPaths({ uuid: ["./uuid.d.ts"] }), "uuid.d.ts": "" },
    "node_modules/uuid/exported.js",
  ],
  [
    "no alias bypasses exports",
    "uuid",
    withPaths({ "*": ["node_modules/*"] }),
    "node_modules/uuid/exported.js",
  ],
  ["a file does not import itself", "main", BASE_URL, null],
  ["a wrapper gets the JavaScript of its own name", "./main.js", { "src/main.js": "" }, "src/main.js"],
  [
    "a package goes before baseUrl",
    "uuid",
    { ...BASE_URL, "src/uuid.ts": "" },
    "node_modules/uuid/exported.js",
  ],
  ["Deno maps a folder", "@/log.ts", { "deno.json": { imports: { "@/": "./src/" } } }, "src/log.ts"],
  ["Deno maps a file", "log", { "deno.jsonc": { imports: { log: "./src/log.ts" } } }, "src/log.ts"],
  [
    "the longest key of Deno's map counts",
    "@/log.ts",
    { "deno.json": { imports: { "@/": "./src/", "@/log.ts": "npm:log" } } },
    null,
  ],
  ["a broken pattern is skipped", "uuid", withPaths({ "*/*": ["*/*"] }), "node_modules/uuid/exported.js"],
  [
    "an inherited alias starts from its own file",
    "@/log",
    {
      "tsconfig.json": { extends: "./a/base.json" },
      "a/base.json": { compilerOptions: { paths: { "@/*": ["../src/*"] } } },
    },
    "src/log.ts",
  ],
  ["a source goes before its build", "./log.js", { "src/log.js": "" }, "src/log.ts"],
  ["it does so without an extension", "./log", { "src/log.js": "" }, "src/log.ts"],
])("%s", async (_, specifier, files, target) => {
  const folder = createProject({
    "src/main.ts": "",
    "src/log.ts": "",
    "node_modules/uuid/package.json": { exports: "./exported.js" },
    "node_modules/uuid/exported.js": "",
    "node_modules/uuid/index.js": "",
    ...files,
  });
  const file = await resolveSpecifier(join(folder, "src/main.ts"), specifier, "import");
  expect(file && relative(folder, file)).toBe(target);
});

it("the files of a configuration include those that it extends", () => {
  const folder = createProject({ "app/tsconfig.json": { extends: "../base.json" }, "base.json": {} });
  const files = listConfigFiles(join(folder, "app/main.ts")).map((file) => relative(folder, file));
  expect(files).toEqual(["base.json", "app/tsconfig.json"]);
});
