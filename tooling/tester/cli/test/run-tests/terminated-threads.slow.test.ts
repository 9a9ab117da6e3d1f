/**
 * We terminate threads at any time, also while they start. If a thread is then evaluating a module that imports
 * one with a top-level `await`, V8 aborts the whole process with "Check failed: (location_) != nullptr". That
 * race is too rare to test directly, so we check the bundle for its precondition.
 */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parseAst } from "vitest/node";

const DIST = new URL("../../dist/", import.meta.url);

function hasTopLevelAwait(node: unknown): boolean {
  if (typeof node !== "object" || node === null) return false;
  const type = "type" in node ? String(node.type) : "";
  if (type.includes("Function")) return false;
  if (type === "AwaitExpression" || ("await" in node && node.await === true)) return true;
  return Object.values(node).some(hasTopLevelAwait);
}

it("has no top-level await in a module that another module imports", () => {
  // The bundler puts all code that is shared, or imported statically, into these chunks.
  const chunks = readdirSync(DIST).filter((name) => /^chunk-.*\.js$/.test(name));
  expect(chunks).not.toEqual([]);
  const awaits = (name: string) => hasTopLevelAwait(parseAst(readFileSync(new URL(name, DIST), "utf8")));
  expect(chunks.filter(awaits)).toEqual([]);
});
