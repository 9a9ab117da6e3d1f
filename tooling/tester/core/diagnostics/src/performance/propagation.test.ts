import { NS_PER_MS, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import type { Arrival, ValueRoutes } from "../evidence/value-routes.ts";
import { pickSampleValues, tracePropagation } from "./propagation.ts";
import { renderPropagation } from "./render-propagation.ts";

const LATENCY_MS = 100;

/** A client sends 7 to the first node. Each node waits, and then forwards it to the next. */
function forwardAlong(nodes: readonly string[], waitMs: number): readonly Arrival[] {
  return nodes.map((node, id) => {
    const at = id * (LATENCY_MS + waitMs) * NS_PER_MS;
    const sentAt = id === 0 ? at : at - LATENCY_MS * NS_PER_MS;
    const body = { type: "broadcast", message: 7 };
    return {
      node,
      at,
      message: { kind: "send", at: sentAt, id, src: nodes[id - 1] ?? "c1", dest: node, body },
    };
  });
}

function explain(arrivals: readonly Arrival[]): string | null {
  const ways: ValueRoutes = {
    values: [7],
    arrivalsOf: () => arrivals,
    carriedBy: () => [7],
    carriersOf: () => [],
    messagesWith: () => [],
  };
  const propagation = tracePropagation(runOfEvents([]), ways, 7);
  return propagation === null ? null : renderPropagation(propagation);
}

test("reports a path of many hops", () => {
  expect(explain(forwardAlong(["n0", "n1", "n2", "n3", "n4"], 0))).toBe(
    "Value 7 took 400 ms to reach all nodes: n4 received it after 4 hops.",
  );
});

test("reports a node that waited before forwarding", () => {
  expect(explain(forwardAlong(["n0", "n1"], 300))).toBe(
    "Value 7 took 400 ms to reach all nodes: n0 waited 300 ms before sending it to n1.",
  );
});

test("reports the wait for the last peer, although the node served its first peer at once", () => {
  const first = forwardAlong(["n0", "n1"], 0);
  const last = forwardAlong(["n0", "n2"], 900).slice(1);
  expect(explain([...first, ...last])).toBe(
    "Value 7 took 1 s to reach all nodes: n0 waited 900 ms before sending it to n2.",
  );
});

test("reports no delay for a value that was forwarded immediately", () => {
  expect(explain(forwardAlong(["n0", "n1"], 0))).toBe("Value 7 took 100 ms to reach all nodes.");
});

test.each([
  { place: "the middle of a short run", unit: 1, typical: 2 },
  { place: "the start of a long run", unit: 2e8, typical: 1 },
])("picks the typical value from $place", ({ unit, typical }) => {
  const values = [
    { start: 0, latency: 5 },
    { start: 10, latency: 20 },
    { start: 50, latency: 20 },
    { start: 90, latency: 20 },
    { start: 100, latency: 30 },
  ];
  const arrive = (node: string, at: number): Arrival => ({
    node,
    at,
    message: { kind: "send", at, id: 0, src: "c0", dest: node, body: {} },
  });
  const arrivals = values.map(({ start, latency }) => [
    arrive("n0", start * unit),
    arrive("n1", start * unit + latency),
  ]);
  const ways: ValueRoutes = {
    values: [...values.keys()],
    arrivalsOf: (value) => arrivals[value] ?? [],
    carriedBy: () => [],
    carriersOf: () => [],
    messagesWith: () => [],
  };
  expect(pickSampleValues(ways, 2)).toEqual([
    { name: "typical", value: typical },
    { name: "fastest", value: 0 },
    { name: "slowest", value: 4 },
  ]);
});
