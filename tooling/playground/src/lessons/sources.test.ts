import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { getSolution } from "./sources.ts";
import { CHALLENGE_STARTS, getPart, STEPS } from "./steps.ts";

test.each(STEPS)("the solution of step $id is the file in its package", (step) => {
  const file = step.id === "1" ? "server.ts" : `parts/${step.id}.ts`;
  const url = new URL(`../../../../packages/${getPart(step).challenge}/src/${file}`, import.meta.url);
  expect(getSolution(step)).toBe(readFileSync(url, "utf8"));
});

test("only the first step of each challenge has a starter file", () => {
  const files = readdirSync(new URL("../../starters", import.meta.url));
  expect(files.toSorted()).toEqual(CHALLENGE_STARTS.map(({ id }) => `${id}.ts`));
});
