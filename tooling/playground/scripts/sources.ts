/** Reads the files that the page embeds. Some are the templates of `glomers new`, so that the two agree. */
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, extname, join } from "node:path";
import { workloadContracts } from "@gossip-glomers/protocol";

const NODES_DIRECTORY = join(import.meta.dirname, "../nodes");
const TEMPLATES_DIRECTORY = join(import.meta.dirname, "../../workbench/templates");

const conversations = Object.entries(readDirectory(join(TEMPLATES_DIRECTORY, "conversations")));

/** The globals that the page declares. Without a bundler, assign them to `globalThis`. */
export const LESSON_GLOBALS: Readonly<Record<string, unknown>> = {
  NODE_SOURCES: readDirectory(NODES_DIRECTORY),
  EXAMPLE_EXCHANGES: Object.fromEntries(
    conversations.map(([workload, json]) => [workload, JSON.parse(json)]),
  ),
  REQUEST_FIELDS: readRequestFields(),
};

/** The same globals, for the `define` option of esbuild and Vitest. */
export const LESSON_DEFINES: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(LESSON_GLOBALS).map(([name, value]) => [name, JSON.stringify(value)]),
);

/** The files of `glomers new --lang ts` that are the same for every workload. */
export const PROJECT_TEMPLATE: Readonly<Record<string, string>> = {
  "package.json": readTemplate("ts/package.json"),
  "tsconfig.json": readTemplate("ts/tsconfig.json"),
  ".gitignore": readTemplate("ts/gitignore"),
  "node.test.js": readTemplate("ts/node.test.js"),
};

/** Returns the description of each field in the protocol's schemas, by workload and type: `kafka.send`. */
function readRequestFields(): Record<string, Record<string, string>> {
  const require = createRequire(import.meta.url);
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
  for (const file of readdirSync(directory)) {
    texts[basename(file, extname(file))] = readFileSync(join(directory, file), "utf8");
  }
  return texts;
}

function readTemplate(path: string): string {
  return readFileSync(join(TEMPLATES_DIRECTORY, path), "utf8");
}
