import events from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { inspectModule, type ModuleUses } from "./inspect-module.ts";

function inspect(code: string): ModuleUses {
  return inspectModule(code, (specifier) => {
    if (specifier.startsWith(".")) return "own";
    return specifier === "library" ? "library" : "other";
  });
}

test.each([
  'import { echo } from "library"; import { next } from "./count.js"; next.calls = echo.type;',
  'import { randomUUID } from "node:crypto"; import { setTimeout } from "node:timers/promises";',
  "const seen = new Set([Math.random(), Date.now(), crypto.randomUUID()]); Object.keys(seen).map(Number);",
  "class Refused extends Error {} typeof Map; ({}) instanceof Error; setInterval(console.error, 5);",
  "function process(message) { return message; } process(1);",
  "const handle = ({ global }, ...[navigator]) => [global, navigator]; for (const process of []) process.pid;",
  "({ process: 1 }).process; 'process.pid'; // process.pid",
  "mesage.value;",
  "function retry(attempts = Infinity, now = Date.now, { random = Math.random } = {}) {}",
  'import { echo } from "library"; const [type = echo.type, max = Number.MAX_SAFE_INTEGER] = [];',
  'Object.prototype.hasOwnProperty.call({}, "key"); Array.prototype.push.apply([], [1]);',
  "new BigUint64Array(1); new Uint16Array(1);",
])("the nodes may share a realm: %s", (code) => {
  expect(inspect(code).unshareable).toBeUndefined();
});

test.each([
  ['import _ from "lodash";', "lodash"],
  ['export * from "lodash";', "lodash"],
  ['const load = () => import("node:os");', "node:os"],
  ['require("./count.js");', "require"],
  ["process.pid;", "process.pid"],
  ["({ process });", "process"],
  ["{ const process = 1; } process.env;", "process.env"],
  ["globalThis.values ??= [];", "globalThis.values"],
  ["performance.now();", "performance.now"],
  ['eval("process");', "eval"],
  ["Math.count = 0;", "Math.count"],
  ["Number.count++;", "Number.count"],
  ["[Map.count] = [1];", "Map.count"],
  ["[Map.count = 0] = [];", "Map.count"],
  ["function count(shared = Math) { shared.count = 0; }", "Math"],
  ["function count(shared = globalThis) { shared.count = 0; }", "globalThis"],
  ["Array.prototype.push(1);", "Array.prototype.push"],
  ["Array.prototype.push.call(Array.prototype, 1);", "Array.prototype"],
  ["Object.assign(Map, { count: 0 });", "Map"],
  ['Object.defineProperty(Set.prototype, "last", {});', "Set.prototype"],
  ['import { echo } from "library"; echo.count = 0;', "echo.count"],
  ['Object.defineProperty(String.prototype, "id", {});', "String.prototype"],
  ['import { Node } from "library"; Object.assign(Node.prototype, { seen: new Set() });', "Node.prototype"],
  ["with ({}) {}", "syntax"],
])("a node could tell that it shares its realm: %s", (code, name) => {
  expect(inspect(code).unshareable?.name).toBe(name);
});

test.each([
  ['import "node:net";', true],
  ['const require = () => {}; require("./addon.node");', true],
  ['import("./" + name);', false],
  ['performance.mark("a");', true],
  ['import "node:fs"; import "lodash"; process.env;', false],
])("only Node itself can run %s: %s", (code, needsMachine) => {
  expect(inspect(code).machine !== undefined).toBe(needsMachine);
});

test("a module that mentions an export of a future Node needs isolated nodes, which refuse it", () => {
  Reflect.set(events, "readFutureClock", Date.now);
  onTestFinished(() => void Reflect.deleteProperty(events, "readFutureClock"));
  expect(inspect('import { readFutureClock } from "node:events";').unshareable?.name).toBe("node:events");
  expect(inspect('import { once } from "node:events";').unshareable).toBeUndefined();
});

test("the first call that prints to stdout is found, with its line", () => {
  const uses = inspect("console.error(1);\nconsole.info(2);\nconsole.log(3);");
  expect(uses.printing).toEqual({ name: "console.info", line: 2 });
});

test.each([
  ["setTimeout(() => {}, 5);", true],
  ["const { every = setInterval } = {};", true],
  ['import { setTimeout as sleep } from "node:timers/promises";', true],
  ['const load = () => import("timers");', true],
  ["export const server = (node) => node.every(5, () => node.runtime.setTimeout);", false],
  ['import { setTimeout } from "library"; setTimeout(5);', false],
])("%s uses Node's timers: %s", (code, usesTimers) => {
  expect(inspect(code).timer !== undefined).toBe(usesTimers);
});
