import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { findPartitions, summarizePartition } from "@gossip-glomers/trace";
import { expect, test } from "vitest";

const nodes = ["n0", "n1", "n2", "n3", "n4"];

test("a partition's sides are its connected components, and it ends at the heal", () => {
  const rest = ["n1", "n2", "n3", "n4"];
  const grudge = { n0: rest, ...Object.fromEntries(rest.map((node) => [node, ["n0"]])) };
  const run = new TraceBuilder().partition(1, grudge).heal(6).run();
  expect(findPartitions(run, nodes)).toMatchObject([
    { from: 1e9, to: 6e9, sides: [new Set(["n0"]), new Set(rest)] },
  ]);
});

test("a partition that is never healed ends with the run", () => {
  const run = new TraceBuilder()
    .partition(1, { n0: ["n1"], n1: ["n0"] })
    .op("n0", "read", [2, 9], [])
    .run();
  expect(findPartitions(run, ["n0", "n1"])).toMatchObject([
    { from: 1e9, to: 9e9, sides: [new Set(["n0"]), new Set(["n1"])] },
  ]);
});

test("a ring of majorities has no sides, because it is not fully connected", () => {
  const grudge = Object.fromEntries(
    nodes.map((node, i) => [node, [2, 3].map((step) => nodes[(i + step) % nodes.length] ?? "")]),
  );
  expect(findPartitions(new TraceBuilder().partition(1, grudge).heal(2).run(), nodes)).toMatchObject([
    { from: 1e9, to: 2e9, sides: [] },
  ]);
});

test("a summary has sides only if no message can pass between them", () => {
  const ring = { n0: ["n2"], n1: ["n0"], n2: ["n1"] };
  const summarize = (grudge: Readonly<Record<string, readonly string[]>>) =>
    findPartitions(new TraceBuilder().partition(1, grudge).heal(2).run(), ["n0", "n1", "n2"]).map(
      (partition) => summarizePartition(partition.grudge, ["n0", "n1", "n2"]),
    );
  expect(summarize(ring)).toEqual([{ sides: [], cutOff: ["n0", "n1", "n2"] }]);
  expect(summarize({ n0: ["n2"], n1: ["n2"], n2: ["n0", "n1"] })).toEqual([
    { sides: [["n0", "n1"], ["n2"]], cutOff: ["n2"] },
  ]);
});

test("a one-way link does not put two nodes on one side", () => {
  const [partition] = findPartitions(
    new TraceBuilder()
      .partition(1, { n0: ["n1"] })
      .heal(2)
      .run(),
    ["n0", "n1"],
  );
  expect(partition?.sides).toEqual([new Set(["n0"]), new Set(["n1"])]);
});

test("an empty grudge is not a partition", () => {
  expect(
    findPartitions(new TraceBuilder().partition(1, { n0: [], n1: [] }).heal(2).run(), ["n0", "n1"]),
  ).toEqual([]);
});
