import { expect, test } from "vitest";
import { Random } from "../random/random.ts";
import { seconds } from "../vocabulary.ts";
import { toUnixMs, toWallTime, WallClocks } from "./wall-time.ts";

test("a skewed clock jumps, drifts from then on, and jumps back, while the others keep time", () => {
  const clocks = new WallClocks(Random.fromSeed(1));
  const read = (node: string, at: number) => toWallTime(clocks.get(node), seconds(at));
  const measureErrorMs = (at: number): number => toUnixMs(read("n0", at)) - toUnixMs(read("n1", at));
  clocks.skew("n0", { offsetMs: -5_000.5, driftPercent: 10 }, seconds(1));
  expect([measureErrorMs(1), measureErrorMs(3)]).toEqual([-5_000.5, -4_800.5]);
  // Go reads the remainder as unsigned, so it must be non-negative even for a time before the run began.
  expect(read("n0", 1)[1]).toBe(500_000);
  clocks.skew("n0", null, seconds(4));
  expect(measureErrorMs(4)).toBe(0);
});
