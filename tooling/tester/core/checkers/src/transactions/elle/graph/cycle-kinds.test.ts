import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { impliedAnomalies } from "../model/anomalies.ts";
import { classifyCycle, findCycles } from "./cycle-kinds.ts";
import { EdgeIndex } from "./edge-index.ts";
import { type Graph, GraphBuilder } from "./graph.ts";
import { PROCESS, REALTIME, RW, WR, WW } from "./relation.ts";

const PRECEDENCE = [WW, WR, RW, PROCESS, REALTIME];
const BUDGET = 100_000;

type Edge = readonly [from: number, to: number, relation: number];

function graphOf(size: number, edges: readonly Edge[]): Graph {
  const builder = new GraphBuilder(size);
  for (const [from, to, relation] of edges) {
    if (from !== to) builder.link(from, to, relation);
  }
  return builder.build();
}

describe("a cycle is named by its relations", () => {
  test.each([
    ["G0", [WW, WW]],
    ["G1c", [WW, WR]],
    ["G-single-item", [WW, RW, WR]],
    ["G-nonadjacent-item", [RW, WW, RW, WR]],
    ["G2-item", [RW, RW]],
    ["G2-item", [RW, WW, RW]],
    ["G0-process", [WW, PROCESS]],
    ["G1c-realtime", [WR, REALTIME, PROCESS]],
    ["G-single-item-realtime", [RW, REALTIME]],
  ])("%s", (kind, relations) => {
    expect(classifyCycle(relations)).toBe(kind);
  });
});

/** Lists each simple cycle once, by trying all paths. This suits only a handful of vertices. */
function allCycles(graph: Graph): readonly (readonly number[])[] {
  const cycles: number[][] = [];
  const extend = (path: readonly number[]): void => {
    const [first = 0] = path;
    const last = path[path.length - 1] ?? 0;
    for (let next = first; next < graph.size; next++) {
      if (new EdgeIndex(graph).relationsBetween(last, next) === 0) {
        continue;
      }
      if (next === first) {
        cycles.push([...path]);
      } else if (!path.includes(next)) {
        extend([...path, next]);
      }
    }
  };
  for (let vertex = 0; vertex < graph.size; vertex++) {
    extend([vertex]);
  }
  return cycles;
}

function relationsOf(graph: Graph, cycle: readonly number[]): readonly number[] {
  return cycle.map((vertex, i) =>
    new EdgeIndex(graph).relationsBetween(vertex, cycle[(i + 1) % cycle.length] ?? vertex),
  );
}

const ORDER = ["", "-process", "-realtime"].flatMap((suffix) =>
  ["G0", "G1c", "G-single-item", "G-nonadjacent-item", "G2-item"].map((kind) => kind + suffix),
);

/** Returns the kinds to report for one component. Skips a kind if a more severe kind implies it. */
function expectedKinds(kinds: ReadonlySet<string>): readonly string[] {
  const reported: string[] = [];
  for (const kind of ORDER) {
    if (kinds.has(kind) && !impliedAnomalies(reported).has(kind)) {
      reported.push(kind);
    }
  }
  return reported;
}

/** A graph has either process edges or real-time edges, never both. */
const relations = fc
  .constantFrom(PROCESS, REALTIME)
  .map((order) => fc.constantFrom(WW, WR, RW, RW, order, order));

/** A ring through all vertices makes one component, so that its kinds are those of the whole graph. */
const ringGraphs = relations
  .chain((relation) =>
    fc.tuple(
      fc.integer({ min: 2, max: 6 }),
      fc.array(relation, { minLength: 6, maxLength: 6 }),
      fc.array(fc.tuple(fc.nat(5), fc.nat(5), relation), { maxLength: 6 }),
    ),
  )
  .map(([size, ring, chords]): { size: number; edges: readonly Edge[] } => {
    const edges = new Map<string, Edge>();
    for (const [from, to, relation] of chords) {
      edges.set(`${from % size}-${to % size}`, [from % size, to % size, relation]);
    }
    for (let vertex = 0; vertex < size; vertex++) {
      const next = (vertex + 1) % size;
      edges.set(`${vertex}-${next}`, [vertex, next, ring[vertex] ?? WW]);
    }
    return { size, edges: [...edges.values()] };
  })
  // Client orders are acyclic, so every cycle of a real history has a data dependency.
  .filter(({ size, edges }) =>
    allCycles(graphOf(size, edges)).every((cycle) =>
      relationsOf(graphOf(size, edges), cycle).some((relation) => (relation & (WW | WR | RW)) !== 0),
    ),
  );

test("the kinds found are those of all simple cycles, and each witness is a shortest one", async () => {
  await fc.assert(
    fc.property(ringGraphs, ({ size, edges }) => {
      const graph = graphOf(size, edges);
      const cycles = allCycles(graph).map((cycle) => ({
        cycle,
        kind: classifyCycle(relationsOf(graph, cycle)),
      }));
      const expected = expectedKinds(new Set(cycles.map(({ kind }) => kind)));
      const found = findCycles(graph, PRECEDENCE, BUDGET);
      expect(found.undecided).toStrictEqual([]);
      expect(found.cycles.map(({ kind }) => kind).sort()).toStrictEqual([...expected].sort());
      for (const { kind, vertices } of found.cycles) {
        expect(new Set(vertices).size).toBe(vertices.length);
        expect(classifyCycle(relationsOf(graph, vertices))).toBe(kind);
        const lengths = cycles
          .filter((candidate) => candidate.kind === kind)
          .map(({ cycle }) => cycle.length);
        expect(vertices.length).toBe(Math.min(...lengths));
      }
    }),
    { numRuns: 2_000 },
  );
});

test("a cycle of 100,000 transactions is found without overflowing the stack", () => {
  const size = 100_000;
  const chain = Array.from({ length: size }, (_, i): Edge => [i, (i + 1) % size, WW]);
  const { cycles } = findCycles(graphOf(size, chain), PRECEDENCE, BUDGET);
  expect(cycles).toHaveLength(1);
  expect(cycles[0]).toMatchObject({ kind: "G0", vertices: { length: size } });
});

test("a write cycle whose edges are explained as wr still rules out read-uncommitted", () => {
  const edges: readonly Edge[] = [
    [0, 1, WW],
    [0, 1, WR],
    [1, 0, WW],
    [1, 0, WR],
  ];
  const { cycles, proofs } = findCycles(graphOf(2, edges), [WR, WW, RW], BUDGET);
  expect(cycles.map(({ kind }) => kind)).toStrictEqual(["G1c"]);
  expect(proofs).toStrictEqual([
    { kind: "PL-1-cycle-exists", model: "read-uncommitted", relations: WW, vertices: [0, 1] },
  ]);
});

test("a search without a budget reports that it is undecided", () => {
  // Finding the path from the writer back to the reader costs budget.
  const edges: readonly Edge[] = [
    [0, 1, RW],
    [1, 2, WW],
    [2, 0, WW],
  ];
  expect(findCycles(graphOf(3, edges), PRECEDENCE, 0).undecided).toContainEqual({
    kind: "G-single-item",
    componentSize: 3,
  });
});
