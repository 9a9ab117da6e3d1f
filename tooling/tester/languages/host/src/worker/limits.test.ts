import { expect, test } from "vitest";
import { readGuestLimits } from "./limits.ts";

test("a limit that is no sufficient number is rejected by name", () => {
  expect(() => readGuestLimits({ GLOMERS_MEMORY_MB: "2G" })).toThrow(/GLOMERS_MEMORY_MB must be a number/);
  expect(() => readGuestLimits({ GLOMERS_STEP_SECONDS: "0" })).toThrow(/at least 0.1/);
});
