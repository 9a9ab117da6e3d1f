import { expect, test } from "vitest";
import { continueDrag, nudgeEdge, startDrag } from "./partition-editing.ts";

const RUN_LENGTH = 10;
const INTERVAL = { from: 2, to: 6 };

test.each([
  { gesture: "near an edge resizes the interval", from: 2.1, to: 1, expected: { from: 1, to: 6 } },
  { gesture: "an edge past the other one swaps them", from: 6, to: 1, expected: { from: 1, to: 2 } },
  {
    gesture: "inside moves the interval up to the run's end",
    from: 3,
    to: 10,
    expected: { from: 6, to: 10 },
  },
  { gesture: "outside draws a new interval", from: 9, to: 7.04, expected: { from: 7, to: 9 } },
  { gesture: "a very short distance draws nothing", from: 8, to: 8.1, expected: null },
])("dragging $gesture", ({ from, to, expected }) => {
  expect(continueDrag(startDrag(from, INTERVAL, 0.2), to, RUN_LENGTH)).toEqual(expected);
});

test("a nudged edge stays inside the run, and short of the other edge", () => {
  expect(nudgeEdge(INTERVAL, "from", -5, RUN_LENGTH)).toEqual({ from: 0, to: 6 });
  expect(nudgeEdge(INTERVAL, "to", -5, RUN_LENGTH)).toEqual({ from: 2, to: 2.3 });
});
