import { expect, test } from "vitest";
import { type Datum, keyword } from "../datum.ts";
import type { SendEvent, TraceEvent } from "../trace/events.ts";
import { findFate, listFaultsOnMessage } from "./fate.ts";
import { type Fault, listCrashes, listFaults, listOutages } from "./faults.ts";
import { findPartitions } from "./partitions.ts";
import { runOfEvents } from "./run.ts";

/** An operation of the nemesis: invoked at `at`, and completed one nanosecond later. */
function act(at: number, f: string, result: Datum, wish: Datum = null): readonly TraceEvent[] {
  return [wish, result].map((value, offset) => {
    const time = at + offset;
    return { kind: "op", at: time, op: { index: time, time, type: "info", process: "nemesis", f, value } };
  });
}

const nodes = (...names: string[]): Datum => new Map(names.map((name) => [name, keyword("done")]));
const cut = (receiver: string, ...sources: string[]): Datum => [
  keyword("isolated"),
  new Map([[receiver, new Set(sources)]]),
];
const HEALED = keyword("network-healed");

function describe(fault: Fault): string {
  return `${fault.kind}${"node" in fault ? ` ${fault.node}` : ""} ${fault.from}-${fault.to}`;
}

function describeFaults(...events: (readonly TraceEvent[])[]): readonly string[] {
  return listFaults(runOfEvents(events.flat())).map(describe);
}

test("each node's fault ends when that node recovers", () => {
  const faults = describeFaults(act(10, "kill", nodes("n0", "n1")), act(20, "start", nodes("n0")));
  expect(faults).toEqual(["kill n0 11-21", "kill n1 11-Infinity"]);
});

test("links that stall one by one are released together", () => {
  const first = [["n0", "n1", 500, 1]];
  const second = [["n1", "n0", 500, 1]];
  const faults = describeFaults(
    act(10, "stall-links", first, first),
    act(20, "stall-links", second, second),
    act(30, "release-links", keyword("links-released")),
  );
  expect(faults).toEqual(["straggle 10-31", "straggle 20-31"]);
});

test("a kill ends a pause", () => {
  const faults = describeFaults(act(10, "pause", nodes("n0")), act(20, "kill", nodes("n0")));
  expect(faults).toEqual(["pause n0 11-21", "kill n0 21-Infinity"]);
});

test("a one-way cut outlasts a partition, and is a partition to diagrams", () => {
  const events = [
    ...act(10, "start-one-way", cut("n0", "n1")),
    ...act(20, "start-partition", cut("n1", "n0")),
    ...act(30, "stop-partition", HEALED),
    ...act(40, "stop-one-way", keyword("links-healed")),
  ];
  expect(describeFaults(events)).toEqual(["one-way 11-41", "partition 21-31"]);
  expect(findPartitions(runOfEvents(events), ["n0", "n1"])).toMatchObject([
    { from: 11, to: 40 },
    { from: 21, to: 30 },
  ]);
});

test("a partition that starts during another keeps the links of both cut", () => {
  const events = [
    ...act(10, "start-partition", cut("n0", "n1")),
    ...act(20, "start-partition", cut("n0", "n2")),
  ];
  const grudge = new Map([["n0", new Set(["n1", "n2"])]]);
  expect(listFaults(runOfEvents(events))).toMatchObject([{ to: 21, endedBy: null }, { grudge }]);
});

test("operations without effect, and unknown ones, are no faults", () => {
  const idle = [act(10, "start-partition", cut("n0")), act(20, "stop-partition", HEALED)];
  expect(describeFaults(...idle, act(30, "kill", nodes()), act(40, "bump", nodes("n0")))).toEqual([]);
});

test("a partition of Jepsen's own tests is known by its values", () => {
  expect(describeFaults(act(10, "start", cut("n0", "n1")), act(20, "stop", HEALED))).toEqual([
    "partition 11-21",
  ]);
});

test("an exit is a crash, and a fault on single messages is no outage", () => {
  const links = [["n0", "n1", 0, 2]];
  const fault = { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] } as const;
  const run = runOfEvents([
    ...act(10, "harm-links", links, links),
    ...act(20, "restore-links", keyword("links-restored")),
    { kind: "fault", at: 30, node: "n1", fault },
  ]);
  expect(listFaults(run).map(describe)).toEqual(["links 10-21", "exit n1 30-Infinity"]);
  expect(listOutages(run)).toEqual(listCrashes(run, "n1"));
});

test("a message is put down only to the fault that touched it", () => {
  const send = (id: number, at: number): SendEvent => ({
    kind: "send",
    at,
    id,
    src: "n1",
    dest: "n0",
    body: {},
  });
  const dropped = send(0, 22);
  const repeated = send(1, 32);
  const untouched = send(2, 35);
  const run = runOfEvents([
    ...act(0, "start-impairment", {}, {}),
    ...act(10, "pause", nodes("n2")),
    ...act(20, "start-partition", cut("n0", "n1")),
    dropped,
    { kind: "drop", at: 23, id: 0, reason: "partition" },
    ...act(30, "stop-partition", HEALED),
    repeated,
    { kind: "recv", at: 33, id: 1 },
    { kind: "recv", at: 34, id: 1 },
    untouched,
    { kind: "recv", at: 36, id: 2 },
  ]);
  expect(findFate(run, repeated)).toEqual({ kind: "delivered", at: 33, repeatedAt: 34 });
  const listKinds = (message: SendEvent) => listFaultsOnMessage(run, message).map(({ kind }) => kind);
  expect([dropped, repeated, untouched].map(listKinds)).toEqual([["partition"], ["impairment"], []]);
});
