import { parseTestArguments } from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { renderSnippet, type TestRunner } from "./simulate-snippet.ts";

function render(file: string, runner: TestRunner): string {
  const options = parseTestArguments(["-w", "echo", "--module", file, "--invariants", "100% rules.js"]);
  const shrunk = { options, seeds: [1] };
  return renderSnippet({ title: "bug", file, shrunk, random: null }, runner);
}

test.each([
  ["node:test", "./100%25 rules.js"],
  ["mocha", "./100%25 rules.js"],
  ["vitest", "./100% rules.js"],
  ["@jest/globals", "./100% rules.js"],
] as const)("%s gets specifiers that it can resolve", (runner, specifier) => {
  expect(render("server.js", runner)).toContain(`from "${specifier}"`);
});

test.each([
  ["100%.js", "./100%.js"],
  ["server.ts", "./server.js"],
  ["server.mts", "./server.mjs"],
])("the import of %s suits both Vitest and TypeScript's default settings", (file, specifier) => {
  expect(render(file, "vitest")).toContain(`import("${specifier}")`);
});

test.each(["@jest/globals", "mocha"] as const)("a test for %s can be compiled to CommonJS", (runner) => {
  const snippet = render("100%.js", runner);
  expect(snippet).toContain('const server = "./100%.js";');
  expect(snippet).not.toContain("import.meta");
});

test("a test for Mocha uses `it`, and raises the timeout", () => {
  expect(render("server.js", "mocha")).toMatch(
    /^it\("regression: bug", async \(\) => \{.*\}\)\.timeout\(60_000\);$/ms,
  );
});
