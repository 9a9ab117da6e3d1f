import { expect, it } from "vitest";
import { stateVerdict } from "./render-conclusion.ts";

it.each([
  ["official", "Challenge 3c failed."],
  ["smoke", "Challenge 3c failed."],
  ["healed partition", 'Challenge 3c failed in the extra test "healed partition".'],
] as const)("a failure in the %s run names the run only if that explains it", (run, text) => {
  expect(stateVerdict("3c", run)).toBe(text);
});
