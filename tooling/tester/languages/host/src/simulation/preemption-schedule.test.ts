import { Random } from "@gossip-glomers/simulator/host";
import { NS_PER_MS } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { PreemptionSchedule } from "./preemption-schedule.ts";

const SITE_COUNT = 30;

const createSchedule = (maxPauseMs: number) => new PreemptionSchedule(maxPauseMs, Random.fromSeed(1));

test("nothing is preempted with a limit of 0, or during the setup at time 0", () => {
  expect(createSchedule(0).plan(NS_PER_MS, SITE_COUNT)).toBeNull();
  expect(createSchedule(20).plan(0, SITE_COUNT)).toBeNull();
});

test("the plan for an instant does not depend on earlier ones", () => {
  const used = createSchedule(20);
  for (let ms = 1; ms < 100; ms++) used.plan(ms * NS_PER_MS, SITE_COUNT);
  expect(used.plan(100 * NS_PER_MS, SITE_COUNT)).toEqual(
    createSchedule(20).plan(100 * NS_PER_MS, SITE_COUNT),
  );
});

test("every step and every length of pause is chosen at times", () => {
  const schedule = createSchedule(5);
  const plans = Array.from({ length: 2_000 }, (_, index) => schedule.plan(index + 1, SITE_COUNT));
  expect(new Set(plans.map((plan) => plan?.steps)).size).toBe(SITE_COUNT);
  expect(new Set(plans.map((plan) => plan?.pauseMs))).toEqual(new Set([1, 2, 3, 4, 5]));
});

test("a busy node is preempted for at most a quarter of the time", () => {
  const schedule = createSchedule(50);
  const runMs = 10_000;
  let pausedMs = 0;
  for (let ms = 1; ms <= runMs; ms++) {
    const pause = schedule.plan(ms * NS_PER_MS, SITE_COUNT);
    if (pause === null) continue;
    schedule.notePause(ms * NS_PER_MS, pause.pauseMs);
    pausedMs += pause.pauseMs;
  }
  expect(pausedMs).toBeGreaterThan(runMs / 5);
  expect(pausedMs).toBeLessThanOrEqual(runMs / 4 + 50);
});

test("a node that spins is not preempted until it idles, so that its storm stays in one piece", () => {
  const schedule = createSchedule(20);
  for (let count = 0; count < 1_000; count++) schedule.plan(0, SITE_COUNT);
  for (let trip = 1; trip <= 50; trip++) expect(schedule.plan(trip * 0.2 * NS_PER_MS, SITE_COUNT)).toBeNull();
  expect(schedule.plan(12 * NS_PER_MS, SITE_COUNT)).not.toBeNull();
});

test("a program gets an extra pause while it rests from a random one, but not from an extra one", () => {
  const schedule = createSchedule(20);
  schedule.notePause(NS_PER_MS, 10);
  expect([20, 100, 101].map((ms) => schedule.planExtra(ms * NS_PER_MS))).toEqual([20, null, 20]);
});

test("an extra pause does not delay the next random one", () => {
  const schedule = createSchedule(20);
  expect(schedule.planExtra(NS_PER_MS)).toBe(20);
  schedule.notePause(NS_PER_MS, 20);
  expect(schedule.plan(21 * NS_PER_MS, SITE_COUNT)).not.toBeNull();
  expect(schedule.planExtra(21 * NS_PER_MS)).toBeNull();
});
