import { expect, test } from "vitest";
import { readWorkerLimits } from "./limits.ts";

test("a limit that is no sufficient number is rejected by name", () => {
  expect(() => readWorkerLimits({ GLOMERS_MEMORY_MB: "2G" })).toThrow(/GLOMERS_MEMORY_MB must be a number/);
  expect(() => readWorkerLimits({ GLOMERS_STEP_SECONDS: "0" })).toThrow(/at least 0.1/);
});
