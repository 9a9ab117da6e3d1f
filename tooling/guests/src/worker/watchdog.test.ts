import { expect, test } from "vitest";
import { readGuestLimits } from "./limits.ts";
import { SAMPLE_INTERVAL_MS, type Sample, Watchdog } from "./watchdog.ts";

const IDLE: Sample = {
  step: 1,
  run: 1,
  workloadCall: 0,
  externalMegabytes: 0,
  residentMegabytes: 100,
  isAborted: false,
};

/** Feeds a minute of samples to a watchdog, and returns when and why it first objects. */
function watch(getSample: (index: number) => Partial<Sample>) {
  const watchdog = new Watchdog({ stepSeconds: 2, memoryMegabytes: 500 }, 30);
  for (let index = 0; index * SAMPLE_INTERVAL_MS < 60_000; index += 1) {
    const cause = watchdog.check({ ...IDLE, ...getSample(index) });
    if (cause !== null) return [cause.kind, index * SAMPLE_INTERVAL_MS];
  }
  return null;
}

test("a step is stopped at its limit, and a run of short steps at that of a run", () => {
  expect(watch(() => ({}))).toEqual(["step", 2_000]);
  expect(watch((step) => ({ step }))).toEqual(["run", 30_000]);
});

test("judging and a series of short runs are never stopped", () => {
  expect(watch(() => ({ run: 0 }))).toBeNull();
  expect(watch((step) => ({ step, run: 1 + Math.floor(step / 100) }))).toBeNull();
});

test("one long call to the workload is stopped during judging, but many short ones are not", () => {
  expect(watch(() => ({ run: 0, workloadCall: 7 }))).toEqual(["workload", 2_000]);
  expect(watch((workloadCall) => ({ run: 0, workloadCall }))).toBeNull();
});

test("the growth of the process counts against a worker only within one of its steps", () => {
  expect(watch((index) => ({ residentMegabytes: 100 * index }))).toEqual(["memory", 6 * SAMPLE_INTERVAL_MS]);
  expect(watch((step) => ({ step, residentMegabytes: 100 * step }))?.[0]).toBe("run");
  expect(watch((step) => ({ step, externalMegabytes: 501 }))?.[0]).toBe("memory");
});

test("an interruption does not wait for the limit of a stuck step", () => {
  expect(watch(() => ({ isAborted: true }))).toEqual(["interrupted", 500]);
});

test("a limit that is no sufficient number is rejected by name", () => {
  expect(() => readGuestLimits({ GLOMERS_MEMORY_MB: "2G" })).toThrow(/GLOMERS_MEMORY_MB must be a number/);
  expect(() => readGuestLimits({ GLOMERS_STEP_SECONDS: "0" })).toThrow(/at least 0.1/);
});
