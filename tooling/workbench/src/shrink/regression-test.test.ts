import { expect, test } from "vitest";
import { describeRegressionTest, regressionTestSource } from "./regression-test.ts";

test("a regression test promises to fail until the bug is fixed", () => {
  expect(describeRegressionTest("bug.mjs", false)).toContain("until the bug is fixed");
  const source = regressionTestSource("glomers test", "title", "..", 1, false);
  expect(source).not.toContain("Confirm a fix with a sweep");
});

test("a regression test that needs preemption recommends a sweep instead", () => {
  expect(describeRegressionTest("bug.mjs", true)).not.toContain("until the bug is fixed");
  const source = regressionTestSource("glomers test", "title", "..", 1, true);
  expect(source).toContain("Confirm a fix with a sweep");
});
