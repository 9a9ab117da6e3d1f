import { expect, it } from "vitest";
import { WaitLedger } from "./attribute-waits.ts";
import type { SchedulerReading, TreeReading } from "./scheduler.ts";

const START: SchedulerReading = {
  processors: 2,
  idleMs: 0,
  throttledMs: 0,
  ownThread: { ranMs: 0, waitedMs: 0 },
  trees: new Map(),
};
const SECOND = { durationMs: 1000, ranMs: 0, activeMs: 0, longestLatenessMs: 0, totalLatenessMs: 0 };
const NODES = new Map([[7, "n0"]]);

function withThread(ranMs: number, waitedMs: number, tree: Partial<TreeReading> = {}) {
  const threads = new Map([["7", { ranMs, waitedMs }]]);
  return { trees: new Map([[7, { threads, ranMs, isProxy: false, ...tree }]]) };
}

function sample(reading: Partial<SchedulerReading>, observation = SECOND) {
  return new WaitLedger(START).takeSample(observation, { ...START, ...reading }, NODES);
}

it.each<[what: string, reading: Partial<SchedulerReading>, waitedMs: number]>([
  ["other programs take nine tenths of the processors", withThread(200, 800), 720],
  ["the nodes take all of them", withThread(2000, 3000), 0],
  ["nothing else runs in a burst of the nodes", { ...withThread(500, 400), idleMs: 1500 }, 0],
  [
    "a quota holds it back on an idle machine",
    { ...withThread(200, 800), idleMs: 1800, throttledMs: 800 },
    640,
  ],
  ["its threads end before we see them", withThread(20, 80, { ranMs: 200 }), 720],
])("counts the right part of a node's wait if %s", (_, reading, waitedMs) => {
  expect(sample(reading).nodes).toMatchObject([{ node: "n0", waitedMs }]);
});

it("counts no wait twice, and none for a node that sleeps on a full machine", () => {
  const ledger = new WaitLedger(START);
  const reading = { ...START, ...withThread(20, 80, { ranMs: 200 }) };
  ledger.takeSample(SECOND, reading, NODES);
  expect(ledger.takeSample(SECOND, reading, NODES).nodes).toEqual([]);
});

it("counts our stall if we were suspended, but not if the nodes kept us waiting", () => {
  const late = { ...SECOND, longestLatenessMs: 600 };
  expect(sample({ idleMs: 2000 }, late).stallMs).toBe(600);
  expect(sample({ ...withThread(2000, 0), ownThread: { ranMs: 0, waitedMs: 900 } }, late).stallMs).toBe(0);
});

it("lets our timers stand in for a node that we cannot see", () => {
  const late = { ...SECOND, longestLatenessMs: 40, totalLatenessMs: 300 };
  const estimate = { stallMs: 40, nodes: [{ node: "n0", waitedMs: 300 }] };
  expect(new WaitLedger(null).takeSample(late, null, NODES)).toMatchObject(estimate);
  expect(sample(withThread(0, 0, { isProxy: true }), late)).toMatchObject(estimate);
});

it.each<[what: string, activeMs: number, reading: Partial<SchedulerReading>, isSaturated: boolean]>([
  ["we work all the time", 990, { idleMs: 1000 }, true],
  ["we have time to spare", 800, { idleMs: 1000 }, false],
  ["other programs hold up our work", 990, { ownThread: { ranMs: 200, waitedMs: 790 } }, true],
  ["the nodes hold it up", 990, { ...withThread(1800, 0), ownThread: { ranMs: 200, waitedMs: 790 } }, false],
])("tells whether we are saturated if %s", (_, activeMs, reading, isSaturated) => {
  expect(sample(reading, { ...SECOND, activeMs }).isSaturated === true).toBe(isSaturated);
});
