/** The toolchain's Node has most of these methods, so each test deletes one from a new global object. */
import { createContext, runInContext } from "node:vm";
import { expect, test } from "vitest";
import { addPromiseWithResolvers, guardNewerMethods, listCalledMethods } from "./newer-builtins.ts";

function runWithout(method: string, code: string): unknown {
  const context = createContext();
  const global = runInContext(`delete ${method}; globalThis`, context);
  addPromiseWithResolvers(global);
  guardNewerMethods(global, listCalledMethods(code), {
    abort(api) {
      throw new Error(`unsupported: ${api}`);
    },
  });
  return runInContext(code, context);
}

test.each([
  ["Set.prototype.union", "new Set().union(new Set())"],
  ["Object.groupBy", "Object.groupBy([], String)"],
  ["Iterator.prototype.toArray", "new Map().keys().toArray()"],
  ["Map.prototype.getOrInsert", "new Map().getOrInsert(1, 2)"],
])("on a Node without %s, a call is reported as unsupported and not as a TypeError", (method, code) => {
  expect(() => runWithout(method, code)).toThrow(`unsupported: ${method}`);
});

test("code that tests for a missing method takes its fallback", () => {
  const code = 'const set = new Set(); typeof set.union === "function" ? set.union(set) : "fallback"';
  expect(runWithout("Set.prototype.union", code)).toBe("fallback");
});

test("a method that this Node has is left alone", () => {
  expect(runWithout("Object.groupBy", "new Set([1]).union(new Set([2])).size")).toBe(2);
});

test("Promise.withResolvers works on a Node that lacks it", async () => {
  const code = "const { promise, resolve } = Promise.withResolvers(); resolve(7); promise";
  expect(await runWithout("Promise.withResolvers", code)).toBe(7);
});
