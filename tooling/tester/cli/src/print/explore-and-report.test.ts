import { expect, test } from "vitest";
import { describeResult } from "./explore-and-report.ts";

const EXHAUSTED = { states: 120, runs: 30, deviations: Number.POSITIVE_INFINITY, failure: null };

test.each([
  ["a failure", { failure: {} }, "Found a failing order after 120 states in 30 runs, 2.0 s.\n"],
  ["an exhaustive search", {}, "No failing order found: 120 states in 30 runs, 2.0 s."],
  [
    "a partial search",
    { deviations: 2 },
    "No failing order found so far: 120 states in 30 runs, 2.0 s. Tried every order that differs from the usual one in at most 2 places.",
  ],
  [
    "silent nodes",
    { states: 0 },
    "The nodes exchanged no messages, so there is only one order, and it does not fail.",
  ],
])("the result of %s says how far the search got", (_, changes, text) => {
  expect(describeResult({ ...EXHAUSTED, ...changes }, 2)).toBe(text);
});
