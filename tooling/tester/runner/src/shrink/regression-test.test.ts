import { expect, test } from "vitest";
import { describeRegressionTest, renderRegressionTest } from "./regression-test.ts";

test("a regression test promises only to repeat the failure", () => {
  expect(describeRegressionTest("bug.mjs", false)).toBe("This test repeats the failure: node bug.mjs");
  const source = renderRegressionTest("glomers test", "title", "..", 1, false);
  expect(source).not.toContain("confirm a fix with a sweep");
});

test("a regression test that needs preemption recommends a sweep", () => {
  expect(describeRegressionTest("bug.mjs", true)).toContain("So confirm a fix with a sweep");
  const source = renderRegressionTest("glomers test", "title", "..", 1, true);
  expect(source).toContain("confirm a fix with a sweep");
});
