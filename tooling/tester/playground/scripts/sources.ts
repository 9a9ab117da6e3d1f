/**
 * Reads the files that the page embeds. The solutions are those of the packages, and the templates those of
 * `glomers new`, so that the page agrees with both.
 */

import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, extname, join } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { workloadContracts } from "@gossip-glomers/protocol/internal";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";

const require = createRequire(import.meta.url);

export const STARTERS_DIRECTORY: string = join(import.meta.dirname, "../starters");

/** Matches a part's file name, but not the index and tests in the same folder. */
const PART_ID = /^\d[a-z]?$/;

const conversations = Object.entries(readDirectory(join(TEMPLATES_DIRECTORY, "conversations")));

/** The globals that the page declares. Without a bundler, assign them to `globalThis`. */
export const LESSON_GLOBALS: Readonly<Record<string, unknown>> = {
  STARTERS: readDirectory(STARTERS_DIRECTORY),
  SOLUTIONS: readSolutions(),
  EXAMPLE_EXCHANGES: Object.fromEntries(
    conversations.map(([workload, json]) => [workload, JSON.parse(json)]),
  ),
  REQUEST_FIELDS: readRequestFields(),
};

/** The same globals, for the `define` option of esbuild and Vitest. */
export const LESSON_DEFINES: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(LESSON_GLOBALS).map(([name, value]) => [name, JSON.stringify(value)]),
);

/** The files of `glomers new --library` that are the same for every workload. */
export const PROJECT_TEMPLATE: Readonly<Record<string, string>> = {
  "package.json": readTemplate("library/package.json"),
  "package-lock.json": readTemplate("library/package-lock.json"),
  "tsconfig.json": readTemplate("library/tsconfig.json"),
  ".gitignore": readTemplate("library/gitignore"),
  ".npmrc": readTemplate("library/npmrc"),
  ".yarnrc.yml": readTemplate("library/yarnrc.yml"),
  "build.js": readTemplate("library/build.js"),
  "bin.ts": readTemplate("library/bin.ts"),
  // The README's second half. Remove the paragraph about the library docs, which this project does not
  // include.
  "README.md": readTemplate("library/guide.md").replace(/\[vendor\/.*?\n\n/s, ""),
};

/** Returns the source folder of a dependency, such as `kafka`. */
export function findSources(name: string): string {
  return join(dirname(require.resolve(`@gossip-glomers/${name}/package.json`)), "src");
}

/** Returns the source of each part's solution, by the part's id. */
function readSolutions(): Record<string, string> {
  // Echo has no folder of parts, because its only part is its final solution.
  const solutions: Record<string, string> = {
    "1": readFileSync(join(findSources("echo"), "server.ts"), "utf8"),
  };
  for (const name of new Set(PARTS.map(({ challenge }) => challenge))) {
    const directory = join(findSources(name), "parts");
    if (!existsSync(directory)) continue;
    for (const [id, source] of Object.entries(readDirectory(directory))) {
      if (PART_ID.test(id)) solutions[id] = source;
    }
  }
  return solutions;
}

/** Returns the description of each field in the protocol's schemas, by workload and type: `kafka.send`. */
function readRequestFields(): Record<string, Record<string, string>> {
  const fieldsByRequest: Record<string, Record<string, string>> = {};
  for (const [workload, contract] of Object.entries(workloadContracts)) {
    const { definitions } = require(`@gossip-glomers/protocol/schema/${workload}.json`);
    for (const type of Object.keys(contract)) {
      const fields = Object.entries<{ description: string }>(definitions[type].properties);
      const payload = fields.filter(([name]) => name !== "type" && name !== "msg_id");
      fieldsByRequest[`${workload}.${type}`] = Object.fromEntries(
        payload.map(([name, { description }]) => [name, description]),
      );
    }
  }
  return fieldsByRequest;
}

/** Returns the text of each file, by its name without the extension. */
function readDirectory(directory: string): Record<string, string> {
  const texts: Record<string, string> = {};
  for (const file of listFolder(directory)) {
    texts[basename(file, extname(file))] = readFileSync(join(directory, file), "utf8");
  }
  return texts;
}

function readTemplate(path: string): string {
  return readFileSync(join(TEMPLATES_DIRECTORY, path), "utf8");
}
