import { expect, test } from "vitest";
import { foldIdleTime, fractionToTime, timeToFraction } from "./time-scale.ts";

const MOMENTS = [0, 5, 10, 15, 20, 95, 100];

test("a recovery leaves most of the width to the traffic", () => {
  const scale = foldIdleTime({ from: 0, to: 100 }, MOMENTS);
  expect(scale.folds).toEqual([{ from: 20, to: 95 }]);
  expect(timeToFraction(scale, 20)).toBeGreaterThan(0.7);
  expect(timeToFraction(scale, 100)).toBeCloseTo(1);
});

test("a position leads back to its time, before, within and after a fold", () => {
  const scale = foldIdleTime({ from: 0, to: 100 }, MOMENTS);
  for (const at of [0, 12, 20, 50, 95, 99])
    expect(fractionToTime(scale, timeToFraction(scale, at))).toBeCloseTo(at);
});

test("a span within idle time, or with nothing else, is to scale", () => {
  for (const span of [
    { from: 30, to: 60 },
    { from: 20, to: 95 },
  ])
    expect(timeToFraction(foldIdleTime(span, MOMENTS), (span.from + span.to) / 2)).toBeCloseTo(0.5);
});
