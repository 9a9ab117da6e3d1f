import { expect, test } from "vitest";
import { type Sample, Watchdog } from "./watchdog.ts";

const SAMPLE_INTERVAL_MS = 50;

const IDLE: Sample = {
  usedMs: SAMPLE_INTERVAL_MS,
  step: 1,
  run: 1,
  workloadCall: 0,
  externalMegabytes: 0,
  residentMegabytes: 100,
  isAborted: false,
};

/** Feeds a minute of samples to a watchdog, and returns when and why it first objects. */
function watch(getSample: (index: number) => Partial<Sample>) {
  const watchdog = new Watchdog({ stepSeconds: 2, workloadSeconds: 2, runSeconds: 30, memoryMegabytes: 500 });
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

test("only the time that a thread has used counts against it", () => {
  expect(watch(() => ({ usedMs: SAMPLE_INTERVAL_MS / 10 }))).toEqual(["step", 20_000]);
  expect(watch(() => ({ usedMs: 0, workloadCall: 7 }))).toBeNull();
});
