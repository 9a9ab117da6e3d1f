import { expect, it } from "vitest";
import { PARTS } from "./challenges.ts";
import { findCloseFigures } from "./close-figures.ts";
import type { MetricName } from "./metrics.ts";

it.each([
  ["a pass with room", 5, 319, 479, []],
  ["a close pass", 5, 320, 599, ["median latency", "max latency"]],
  ["a close miss", 5, 399, 720, ["max latency"]],
  ["a close miss on messages", 33, 100, 200, ["msgs/op"]],
  ["a clear miss", 5, 399, 721, []],
  ["a close miss beside a clear one", 50, 401, 500, []],
])(
  "lists only figures that could change the verdict of 3d: %s",
  (_, messagesPerOp, medianMs, maxMs, expected) => {
    const metrics = new Map<MetricName, number>([
      ["msgs/op", messagesPerOp],
      ["median latency", medianMs],
      ["max latency", maxMs],
    ]);
    const part = PARTS.find(({ id }) => id === "3d") ?? expect.fail("3d is missing");
    expect(findCloseFigures(part, metrics).map(({ measure }) => measure)).toEqual(expected);
  },
);
