import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { expect, test } from "vitest";
import { findSources } from "../../scripts/sources.ts";
import { getSolution, getStarterCode, isSolution, isStarterCode } from "./sources.ts";
import { CHALLENGE_STARTS, getPart, getStep, STEPS } from "./steps.ts";

test.each(STEPS)("the solution of step $id is the file in its package", (step) => {
  const file = step.id === "1" ? "server.ts" : `parts/${step.id}.ts`;
  const path = join(findSources(getPart(step).challenge), file);
  expect(getSolution(step)).toBe(readFileSync(path, "utf8"));
});

test.each(STEPS)("the starter code of step $id names no part, and is no solution", (step) => {
  const code = getStarterCode(step);
  expect(code).toMatch(/^import /);
  expect(code).not.toMatch(/\b[356][a-e]\b/);
  expect([isStarterCode(step, code), isSolution(step, code)]).toEqual([true, false]);
});

test("the previous solution with its header, which earlier releases have saved, is still starter code", () => {
  expect(isStarterCode(getStep("3b"), getSolution(getStep("3a")))).toBe(true);
  expect(isStarterCode(getStep("3c"), getSolution(getStep("3a")))).toBe(false);
});

test("only the first step of each challenge has a starter file", () => {
  const files = listFolder(new URL("../../starters", import.meta.url));
  expect(files.toSorted()).toEqual(CHALLENGE_STARTS.map(({ id }) => `${id}.ts`));
});
