import { expect, test } from "vitest";
import { RttEstimator } from "./rtt-estimator.ts";

function createEstimator(samplesMs: readonly number[] = []): RttEstimator {
  const estimator = new RttEstimator({ initialMs: 1_000, minMs: 100, maxBackoffMs: 4_000 });
  for (const sample of samplesMs) estimator.addSample(sample);
  return estimator;
}

test("the timeout follows the formulas of RFC 6298", () => {
  expect(createEstimator().timeoutMs).toBe(1_000);
  expect(createEstimator([800]).timeoutMs).toBe(800 + 4 * 400);
  expect(createEstimator([800, 1_600]).timeoutMs).toBe(900 + 4 * 500);
});

test("with constant latency, the timeout keeps a margin above the round trip", () => {
  expect(createEstimator(Array(100).fill(800)).timeoutMs).toBe(1_000);
});

test("a slow reply is forgotten, down to the minimum", () => {
  expect(createEstimator([3_000, ...Array(60).fill(2)]).timeoutMs).toBe(100);
});

test("timeouts double it up to the ceiling, and the next sample ends the backoff", () => {
  const estimator = createEstimator();
  const timeoutsMs = [1, 2, 3].map(() => {
    estimator.backOff(estimator.timeoutMs);
    return estimator.timeoutMs;
  });
  expect(timeoutsMs).toEqual([2_000, 4_000, 4_000]);
  estimator.addSample(100);
  expect(estimator.timeoutMs).toBe(300);
});

test("requests that time out together double the timeout only once", () => {
  const estimator = createEstimator();
  for (let request = 0; request < 100; request += 1) estimator.backOff(1_000);
  expect(estimator.timeoutMs).toBe(2_000);
});

test("neither samples nor backoff raise the timeout above its ceiling", () => {
  const estimator = new RttEstimator({ initialMs: 1_000, minMs: 100, maxMs: 5_000 });
  estimator.backOff(4_000);
  expect(estimator.timeoutMs).toBe(5_000);
  estimator.addSample(4_000);
  expect(estimator.timeoutMs).toBe(5_000);
  expect(createEstimator([50_000]).timeoutMs).toBe(60_000);
});

test.each([-1, 60_001, Number.POSITIVE_INFINITY, Number.NaN])("%d ms is not a round trip", (sampleMs) => {
  expect(createEstimator([sampleMs]).hasSample).toBe(false);
  expect(createEstimator([800, sampleMs]).timeoutMs).toBe(createEstimator([800]).timeoutMs);
});

test("the ceiling of the backoff does not limit a measured timeout", () => {
  const estimator = createEstimator([5_000]);
  estimator.backOff(estimator.timeoutMs);
  expect(estimator.timeoutMs).toBe(15_000);
});
