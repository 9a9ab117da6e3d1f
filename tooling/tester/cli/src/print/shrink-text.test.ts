import { expect, test } from "vitest";
import { describeProgress } from "./shrink-text.ts";

const before = { nodes: 3, operations: 283, faults: 13, messages: 900 };

test("says that nothing was removed, and how to go on after the budget ran out", () => {
  const timeout = { budgetSeconds: 30, command: "glomers shrink --budget 300 run" };
  expect(
    describeProgress({ seed: 14, runCount: 9, before, after: { ...before, messages: 890 }, timeout }),
  ).toEqual([
    "Could not remove a node, operation or fault of seed 14 in 9 runs: 3 nodes, 283 operations, 13 faults, 890 messages.",
    "Shrinking stopped at its time budget of 30 s. More time may find a smaller run: glomers shrink --budget 300 run",
  ]);
});

test("compares a smaller run with the original", () => {
  expect(
    describeProgress({ seed: 14, runCount: 9, before, after: { ...before, faults: 1 }, timeout: null }),
  ).toEqual([
    "Shrunk seed 14 in 9 runs: 3 nodes, 283 operations, 1 fault, 900 messages.",
    "Before: 3 nodes, 283 operations, 13 faults, 900 messages.",
  ]);
});

test("names no duration if the limit on work ended the search", () => {
  const timeout = { budgetSeconds: null, command: "glomers shrink --budget 300 run" };
  expect(describeProgress({ seed: 14, runCount: 9, before, after: before, timeout }).at(-1)).toBe(
    "Shrinking stopped at its default budget. More time may find a smaller run: glomers shrink --budget 300 run",
  );
});
