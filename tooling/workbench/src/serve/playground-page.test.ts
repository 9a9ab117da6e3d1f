import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { readPlaygroundPage } from "./playground-page.ts";

const ASSEMBLED = { "glomers/dist/playground.html.br": "assembled" };

test.each([
  ["a packed CLI serves its own page", { ...ASSEMBLED, "workbench/dist/playground.html.br": "own" }, "own"],
  ["the workbench's build in a clone serves the assembled page", ASSEMBLED, "assembled"],
])("%s", (_, files, expected) => {
  expect(String(readPlaygroundPage(join(createProject(files), "workbench/dist")))).toBe(expected);
});

test("without a page, the error says how to build it", () => {
  expect(() => readPlaygroundPage(createProject({}))).toThrow("pnpm@12 build");
});
