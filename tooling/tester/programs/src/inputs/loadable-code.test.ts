import { symlinkSync } from "node:fs";
import { join } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { snapshotInputs } from "./snapshot.ts";

/**
 * `table.csv` is outside the program's folder, `app`. It counts as an input only if a searched file mentions
 * it.
 */
const NAMES_TABLE = '"../table.csv"';
const NAMES_TABLE_FROM_BELOW = '"../../table.csv"';

const FILES: Files = {
  "table.csv": "",
  "app/package.json": "{}",
  "app/node_modules/installed/index.js": "",
  "library/index.js": "",
};

async function hasTable(command: string, files: Files): Promise<boolean | undefined> {
  const parent = createProject({ ...FILES, ...files });
  const directory = join(parent, "app");
  symlinkSync("../../library", join(directory, "node_modules/library"));
  const subject: Subject = { kind: command.endsWith("node.mjs") ? "module" : "bin", file: command, args: [] };
  const snapshot = await snapshotInputs(subject, join(directory, "store"), {
    directory,
    env: {},
    version: "1",
  });
  expect(snapshot?.digest).toBeTypeOf("string");
  return snapshot?.hashes.has(join(parent, "table.csv"));
}

it.each([
  ["a path", 'import "./helper.js";', true],
  ["a path without an extension", 'require("./helper");', true],
  ["a computed import", "await import(name);", true],
  ["a computed require", 'require("./hel" + rest);', true],
  ["an alias", 'import "#tools";', true],
  ["a worker", 'import "node:worker_threads";', true],
  ["only Node's modules", 'import "node:fs"; import.meta.url;', false],
  ["only packages", 'import "installed"; import "library"; import "@gossip-glomers/protocol";', false],
])("JavaScript with %s, as in %s, may load a helper: %s", async (_, text, expected) => {
  const files = { "app/node.mjs": text, "app/helper.js": NAMES_TABLE };
  expect(await hasTable("node.mjs", files)).toBe(expected);
});

it.each([
  ["./folder", "app/folder/index.js", "{}", true],
  ["library", "library/index.js", "{}", true],
  ["library", "library/main.js", '{ "main": "main" }', true],
  ["library/deep", "library/deep.js", "{}", true],
  ["library", "library/a.js", '{ "exports": { "import": "./a.js", "require": "./index.js" } }', true],
  ["library/b", "library/a.js", '{ "exports": { ".": "./index.js", "./b": "./a.js" } }', true],
  ["library", "library/a.js", '{ "exports": { ".": "./index.js", "./b": "./a.js" } }', false],
  ["library", "library/test.js", '{ "scripts": { "test": "node test.js" } }', false],
])("an import of %s loads %s, with the manifest %s: %s", async (specifier, file, manifest, expected) => {
  const files = {
    "app/node.mjs": `import "${specifier}";`,
    "library/package.json": manifest,
    [file]: file.startsWith("app/") ? NAMES_TABLE_FROM_BELOW : NAMES_TABLE,
  };
  expect(await hasTable("node.mjs", files)).toBe(expected);
});

it.each([
  ["import helper", "helper.py", true],
  ["from lib import (\n  first,\n  helper,\n)", "lib/helper.py", true],
  ["import lib.first", "lib/__init__.py", true],
  ["importlib.import_module(name)", "helper.py", true],
  ["import json", "pyproject.toml", true],
  ["import json", "helper.py", false],
  ["importlib.import_module(name)", "helper.js", false],
])("Python with %j may load %s: %s", async (text, file, expected) => {
  const files = {
    "app/node.py": `#!/usr/bin/env python3\n${text}`,
    [`app/${file}`]: file.includes("/") ? NAMES_TABLE_FROM_BELOW : NAMES_TABLE,
  };
  expect(await hasTable("node.py", files)).toBe(expected);
});

it.each([
  ["run.sh", true],
  ["sh -c start", true],
  ["sh run.sh node.py", true],
  ["sh node.py", false],
])("the command %s may start a script that nothing names: %s", async (command, expected) => {
  const files = { "app/run.sh": "#!/bin/sh", "app/node.py": "", "app/helper.py": NAMES_TABLE };
  expect(await hasTable(command, files)).toBe(expected);
});

it("the original of a package that is installed from a folder is an input", async () => {
  const files = {
    "app/node.mjs": 'import "installed";',
    "app/package.json": '{ "dependencies": { "installed": "file:../original" } }',
    "original/package.json": '{ "main": "index.js" }',
    "original/index.js": NAMES_TABLE,
  };
  expect(await hasTable("node.mjs", files)).toBe(true);
});
