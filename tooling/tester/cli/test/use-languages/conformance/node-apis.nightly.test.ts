/** The table of Node's APIs must know every name of the Nodes under test, which include the newest release. */
import { execFileSync } from "node:child_process";
import { EXPORT_KINDS, GLOBAL_KINDS, MODULE_KINDS } from "@gossip-glomers/simulator/host";
import { createProject } from "@gossip-glomers/test-utils/create-project";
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

/**
 * The function form and the shared realm hand out these objects with only their clocks and randomness replaced. They
 * cannot refuse an unknown method, because test runners and packages add their own. So check each new method by
 * hand: if it uses a clock or randomness, redirect it in `node-guard.ts`. Then list it here.
 */
const KNOWN_METHODS = {
  crypto: "getRandomValues randomUUID",
  performance: `clearMarks clearMeasures clearResourceTimings eventLoopUtilization getEntries getEntriesByName
    getEntriesByType mark markResourceTiming measure now setResourceTimingBufferSize timerify toJSON`,
  process: `abort addUncaughtExceptionCaptureCallback assert availableMemory binding chdir constrainedMemory cpuUsage
    cwd dlopen emitWarning execve exit getActiveResourcesInfo getBuiltinModule getegid geteuid getgid getgroups getuid
    hasUncaughtExceptionCaptureCallback hrtime initgroups kill loadEnvFile memoryUsage nextTick openStdin reallyExit
    ref resourceUsage setSourceMapsEnabled setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid
    threadCpuUsage umask unref uptime`,
};

test.each(NIGHTLY_NODES)("%s has no new method on crypto, performance or process", (node) => {
  for (const [owner, known] of Object.entries(KNOWN_METHODS)) {
    const script = `
      const inherited = [Object, EventTarget, require("node:events")].map((base) => base.prototype);
      const isPublic = (name) => !name.startsWith("_") && !inherited.some((prototype) => name in prototype);
      const names = [${owner}, Object.getPrototypeOf(${owner})].flatMap(Object.getOwnPropertyNames);
      console.log(JSON.stringify(names.filter((name) => isPublic(name) && typeof ${owner}[name] === "function")));`;
    const folder = createProject({ "methods.cjs": script });
    const methods: string[] = JSON.parse(
      execFileSync(node, ["methods.cjs"], { cwd: folder, encoding: "utf8" }),
    );
    expect(methods).not.toEqual([]);
    expect(known.split(/\s+/), owner).toEqual(expect.arrayContaining(methods));
  }
});
