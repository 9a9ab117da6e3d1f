import { checkSetFull } from "@gossip-glomers/checkers";
import type { ExactRecord } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { type Call, RunBuilder } from "../../test/run-builder.ts";

type Topology = { readonly [node: string]: readonly string[] };

const GRID: Topology = {
  n0: ["n3", "n1"],
  n1: ["n4", "n2", "n0"],
  n2: ["n1"],
  n3: ["n0", "n4"],
  n4: ["n1", "n3"],
};
const ONE_WAY_RING: Topology = { n0: ["n1"], n1: ["n2"], n2: ["n0"] };
const TRIANGLE: Topology = { n0: ["n1", "n2"], n1: ["n0", "n2"], n2: ["n0", "n1"] };
const WITHOUT_CYCLE: Topology = {
  n0: ["n1", "n2", "n3", "n4"],
  n1: ["n2", "n3", "n4"],
  n2: ["n3", "n4"],
  n3: ["n4"],
  n4: [],
};

const VALUE_COUNT = 30;
const STEPS_PER_VALUE = 2;
const QUIET_STEPS = 300;

interface Behaviour {
  readonly topology: Topology;
  /** How many times a node forwards the same value. It forwards to all neighbours except the sender. */
  readonly maxForwards: number;
  /** If set, a node sends all its values to its neighbours after this many steps. */
  readonly tickSteps?: number;
  /** A slow node handles one message in each step, and a quick one all. */
  readonly isQuick?: boolean;
  readonly quietSteps?: number;
  readonly toBody?: (value: number) => ExactRecord;
}

interface Receipt {
  readonly src: string;
  readonly value: number;
  readonly call?: Call;
}

/** Runs a cluster in steps of 15 ms, and returns the explanation of its storm. */
function explainStorm(behaviour: Behaviour): string | undefined {
  const { topology, maxForwards, tickSteps, isQuick = false, quietSteps = QUIET_STEPS } = behaviour;
  const { toBody = (message) => ({ type: "broadcast", message }) } = behaviour;
  const run = new RunBuilder();
  const nodes = Object.entries(topology).map(([id, neighbours]) => ({
    id,
    neighbours,
    queue: [] as Receipt[],
    receiptsByValue: new Map<number, number>(),
  }));
  type Node = (typeof nodes)[number];

  function forward({ id, neighbours }: Node, value: number, sender?: string): void {
    for (const peer of nodes) {
      if (!neighbours.includes(peer.id) || peer.id === sender) continue;
      run.send(id, peer.id, toBody(value));
      peer.queue.push({ src: id, value });
    }
  }
  function handleQueue(node: Node): void {
    for (const { src, value, call } of node.queue.splice(0, isQuick ? node.queue.length : 1)) {
      const earlier = node.receiptsByValue.get(value) ?? 0;
      node.receiptsByValue.set(value, earlier + 1);
      if (earlier < maxForwards) forward(node, value, src);
      if (call !== undefined) run.reply(call, { type: "broadcast_ok" });
    }
  }

  for (let step = 0; step < VALUE_COUNT * STEPS_PER_VALUE + quietSteps; step++) {
    const value = step / STEPS_PER_VALUE;
    const origin = value < VALUE_COUNT ? nodes[value % nodes.length] : undefined;
    origin?.queue.push({ src: "client", value, call: run.callBroadcast(origin.id, value) });
    for (const node of nodes) {
      handleQueue(node);
      if (tickSteps === undefined || step % tickSteps !== tickSteps - 1) continue;
      for (const known of node.receiptsByValue.keys()) forward(node, known);
    }
    run.wait(15);
  }
  return run.diagnose(checkSetFull).find(({ kind }) => kind === "flood")?.story.because;
}

const FORWARDS_ALL = { topology: GRID, maxForwards: Number.POSITIVE_INFINITY };

test("values that go round through the queues of slow nodes are a storm", () => {
  expect(explainStorm(FORWARDS_ALL)).toMatchInlineSnapshot(
    `"n0 sent n1 the same message 10 times in 5.1 s. The message is forwarded in a loop: 18 copies from other nodes reached n0."`,
  );
});

test.each<[string, Partial<Behaviour>]>([
  ["in a triangle", { topology: TRIANGLE }],
  ["in one direction", { topology: ONE_WAY_RING }],
  ["under another name", { toBody: (value) => ({ type: "gossip", values: [value] }) }],
])("slow nodes that forward every value %s are a storm", (_, changes) => {
  expect(explainStorm({ ...FORWARDS_ALL, ...changes })).toContain("forwarded in a loop");
});

test.each<[string, Behaviour]>([
  ["forward only new values", { topology: GRID, maxForwards: 1, quietSteps: 0 }],
  ["forward a value only twice", { topology: TRIANGLE, maxForwards: 2, quietSteps: 80 }],
  ["forward everything, but have no cycle", { ...FORWARDS_ALL, topology: WITHOUT_CYCLE, quietSteps: 0 }],
  ["gossip on a timer", { topology: GRID, maxForwards: 0, tickSteps: 70 }],
  ["also gossip on a timer", { topology: TRIANGLE, maxForwards: 1, tickSteps: 70 }],
  ["gossip faster than their peers can read", { topology: TRIANGLE, maxForwards: 0, tickSteps: 30 }],
])("slow nodes that %s are no storm, although they are still sending at the end", (_, behaviour) => {
  expect(explainStorm(behaviour)).toBeUndefined();
});

test("timers that fire in the order of a ring are no storm, although each copy follows a receipt", () => {
  const timers = { topology: ONE_WAY_RING, maxForwards: 0, tickSteps: 20, isQuick: true };
  expect(explainStorm(timers)).toBeUndefined();
});

test("nodes that forward new values at once, and repeat all on a timer, are no storm", () => {
  expect(explainStorm({ topology: TRIANGLE, maxForwards: 1, tickSteps: 29, isQuick: true })).toBeUndefined();
});
