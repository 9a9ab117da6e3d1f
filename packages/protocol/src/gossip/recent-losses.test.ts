import { expect, test } from "vitest";
import { RecentLosses } from "./recent-losses.ts";

test("on a network that keeps the order, a gap counts as a loss at once, and for two seconds", () => {
  const losses = new RecentLosses();
  expect(losses.isLossy(0)).toBe(false);
  losses.recordMissing("n1", 7, 100);
  expect([100, 2_099, 2_100].map((now) => losses.isLossy(now))).toEqual([true, true, false]);
});

test("a packet that arrives late was not lost, and the next gap gets as long to be filled", () => {
  const losses = new RecentLosses();
  losses.recordMissing("n1", 7, 0);
  losses.recordArrived("n1", 7, 50);
  expect(losses.isLossy(50)).toBe(false);
  losses.recordMissing("n2", 3, 100);
  expect([149, 150, 2_149, 2_150].map((now) => losses.isLossy(now))).toEqual([false, true, true, false]);
});

test("a late packet does not hide the loss of another", () => {
  const losses = new RecentLosses();
  losses.recordMissing("n1", 7, 0);
  losses.recordMissing("n1", 9, 10);
  losses.recordArrived("n1", 9, 20);
  losses.recordArrived("n2", 7, 20);
  expect(losses.isLossy(20)).toBe(true);
});
