import { expect, test } from "vitest";
import { describeRegressionTest, regressionTestSource } from "./regression-test.ts";

test.each([false, true])(
  "a test promises to fail until the fix unless it needs preemption: %s",
  (isPreempted) => {
    expect(describeRegressionTest("bug.mjs", isPreempted).includes("until the bug is fixed")).toBe(
      !isPreempted,
    );
    const source = regressionTestSource("glomers test", "title", "..", 1, isPreempted);
    expect(source.includes("Confirm a fix with a sweep")).toBe(isPreempted);
  },
);
