/** The table of Node's APIs must know every name of the Nodes under test, which include the newest release. */
import { execFileSync } from "node:child_process";
import { createProject } from "@gossip-glomers/config/create-project";
import { EXPORT_KINDS, GLOBAL_KINDS, MODULE_KINDS } from "@gossip-glomers/simulator/host";
import { expect, test } from "vitest";
import { NIGHTLY_NODES } from "./nightly-nodes.ts";

interface Names {
  readonly globals: readonly string[];
  readonly modules: readonly string[];
  readonly functions: readonly (readonly [module: string, name: string])[];
}

const PRINT_NAMES = `
  const globals = Object.getOwnPropertyNames(globalThis);
  const modules = require("node:module").builtinModules.map((name) => name.replace("node:", ""));
  const functions = ${JSON.stringify([...EXPORT_KINDS.keys()])}.flatMap((module) =>
    Object.entries(require("node:" + module)).flatMap(([name, value]) => typeof value === "function" ? [[module, name]] : []));
  console.log(JSON.stringify({ globals, modules, functions }));`;

test.each(NIGHTLY_NODES)("node-apis.ts has every global, module and function of %s", (node) => {
  // Use a file, because `node --eval` also defines a global for each module.
  const folder = createProject({ "names.cjs": PRINT_NAMES });
  const names: Names = JSON.parse(execFileSync(node, ["names.cjs"], { cwd: folder, encoding: "utf8" }));
  expect({
    globals: names.globals.filter((name) => !GLOBAL_KINDS.has(name)),
    modules: names.modules.filter((name) => !MODULE_KINDS.has(name) && !EXPORT_KINDS.has(name)),
    functions: names.functions.filter(([module, name]) => !EXPORT_KINDS.get(module)?.has(name)),
  }).toEqual({ globals: [], modules: [], functions: [] });
});
