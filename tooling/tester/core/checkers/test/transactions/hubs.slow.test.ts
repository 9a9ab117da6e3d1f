/** Compares graphs that have hubs with the plain graphs that they stand for, which have quadratic size. */
import { type Datum, keyword, type Operation, printEdn } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { analyzeLikeElle, type DataType, type ElleAnalysis } from "../../src/transactions/elle/analysis.ts";
import { type CycleReport, findCycles } from "../../src/transactions/elle/graph/cycle-kinds.ts";
import { EdgeIndex } from "../../src/transactions/elle/graph/edge-index.ts";
import { GraphBuilder, subgraph } from "../../src/transactions/elle/graph/graph.ts";
import {
  PROCESS,
  preferredRelation,
  REALTIME,
  RW,
  WR,
  WW,
} from "../../src/transactions/elle/graph/relation.ts";
import { listAppend } from "../../src/transactions/elle/list-append/workload.ts";
import { anomaliesProhibitedBy } from "../../src/transactions/elle/model/boundary.ts";
import { rwRegister } from "../../src/transactions/elle/rw-register/workload.ts";
import { readTransactions } from "../../src/transactions/transaction.ts";
import { randomFrom } from "../random-from.ts";
import { ok, serial, timed } from "./script.ts";

const SEED = 1;
const BUDGET_EDGES = 100_000;
const VERTEX_COUNT = 7;

function linkEveryPair(graph: GraphBuilder, readers: readonly number[], writers: readonly number[]): void {
  for (const reader of readers) {
    for (const writer of writers) {
      if (reader !== writer) graph.link(reader, writer, RW);
    }
  }
}

const vertex = fc.nat(VERTEX_COUNT - 1);
const vertices = fc.uniqueArray(vertex, { minLength: 1, maxLength: 4 });
const graphs = fc.record({
  precedence: fc.constantFrom(listAppend.precedence, rwRegister.precedence),
  hubs: fc.array(fc.tuple(vertices, vertices), { minLength: 1, maxLength: 3 }),
  dataEdges: fc.array(fc.tuple(vertex, vertex, fc.constantFrom(WW, WR, RW)), { maxLength: 8 }),
  order: fc.constantFrom(PROCESS, REALTIME),
  orderEdges: fc.array(fc.tuple(vertex, vertex), { maxLength: 5 }),
});

/** Omits the vertices, because several cycles may be equally short. */
function summarize({ cycles, proofs, undecided }: CycleReport) {
  return {
    cycles: cycles.map(({ kind, vertices }) => [kind, vertices.length]),
    proofs: proofs.map(({ kind }) => kind),
    undecided,
  };
}

test("hubs change neither the kinds of cycles nor their lengths, and every reported edge exists", async () => {
  await fc.assert(
    fc.property(graphs, ({ precedence, hubs, dataEdges, order, orderEdges }) => {
      const compact = new GraphBuilder(VERTEX_COUNT);
      const plain = new GraphBuilder(VERTEX_COUNT);
      for (const builder of [compact, plain]) {
        for (const [from, to, relation] of dataEdges) builder.link(from, to, relation);
        for (const [a, b] of orderEdges) builder.link(Math.min(a, b), Math.max(a, b), order);
      }
      for (const [readers, writers] of hubs) {
        compact.linkThroughHub(readers, writers);
        linkEveryPair(plain, readers, writers);
      }

      const plainGraph = plain.build();
      const found = findCycles(compact.build(), precedence, BUDGET_EDGES);
      expect(summarize(found)).toStrictEqual(summarize(findCycles(plainGraph, precedence, BUDGET_EDGES)));

      const index = new EdgeIndex(subgraph(plainGraph, [...plainGraph.edges.keys()]));
      for (const { vertices: cycle, relations } of found.cycles.filter(
        (cycle) => cycle.vertices.length > 1,
      )) {
        const labels = cycle.map((from, i) => {
          const to = cycle[(i + 1) % cycle.length] ?? from;
          return preferredRelation(precedence, index.relationsBetween(from, to));
        });
        expect(relations).toStrictEqual(labels);
      }
    }),
    { seed: SEED, numRuns: 1_000 },
  );
});

/** Overlapping transactions on two keys. Most reads return nil, and the others a key's first write. */
function generateStaleHistory({ write }: DataType, seed: number): readonly Operation[] {
  const random = randomFrom(seed);
  const below = (bound: number): number => Math.floor(random() * bound);
  const firstWrites = new Map<number, number>();
  let nextValue = 1;

  function generateStep(): Datum {
    const key = below(2);
    if (below(2) === 0) {
      if (!firstWrites.has(key)) firstWrites.set(key, nextValue);
      return [keyword(write), key, nextValue++];
    }
    const value = below(8) < seed % 4 ? (firstWrites.get(key) ?? null) : null;
    return [keyword("r"), key, write === "append" && value !== null ? [value] : value];
  }

  const maxSteps = 1 + below(3);
  const intervals = Array.from({ length: 80 }, (_, i) => {
    const steps = printEdn(Array.from({ length: 1 + below(maxSteps) }, generateStep));
    return [i, i + below(4), ok(steps, { process: i % 5 })] as const;
  });
  return timed(...intervals);
}

function analyze(workload: DataType, history: readonly Operation[], model: string) {
  const { calls, events } = readTransactions(history, workload.write);
  const prohibited = anomaliesProhibitedBy([model]);
  const analysis: ElleAnalysis = analyzeLikeElle(workload, calls, events, prohibited);
  const { names, witnesses, count } = analysis.findTwoCycles(prohibited);
  return {
    anomalies: [...analysis.anomalies].map(([kind, cases]) => [kind, cases.length]),
    names,
    witnesses: witnesses.map((witness) =>
      witness.kind === "cycle"
        ? witness.edges.map(({ from, relation }) => `${from.id} ${relation}`).join()
        : "",
    ),
    count,
  };
}

test("hubs change neither a history's anomalies nor its two-transaction cycles", async () => {
  let hubCount = 0;
  function withoutHubs(workload: DataType): DataType {
    const inferDependencies: DataType["inferDependencies"] = (transactions, graph, anomalies) => {
      graph.linkThroughHub = (readers, writers) => {
        hubCount++;
        linkEveryPair(graph, readers, writers);
      };
      return workload.inferDependencies(transactions, graph, anomalies);
    };
    return { ...workload, inferDependencies };
  }

  const workloads = fc.constantFrom(listAppend, rwRegister);
  const models = fc.constantFrom("snapshot-isolation", "strong-session-serializable", "strict-serializable");
  await fc.assert(
    fc.property(workloads, models, fc.nat(), (workload, model, seed) => {
      const history = generateStaleHistory(workload, seed);
      expect(analyze(workload, history, model)).toStrictEqual(analyze(withoutHubs(workload), history, model));
    }),
    { seed: SEED, numRuns: 60 },
  );
  expect(hubCount).toBeGreaterThan(30);
});

test.each([listAppend, rwRegister])(
  "2,000 lost updates by $write need 4,000 edges, and all count",
  (workload) => {
    const updates = Array.from({ length: 2_000 }, (_, i) => ok(`[[:r 0 nil] [:${workload.write} 0 ${i}]]`));
    const history = serial(...updates);
    const graph = new GraphBuilder(updates.length);
    workload.inferDependencies(readTransactions(history, workload.write).calls, graph, new Map());
    expect(graph.build().edges.flat()).toHaveLength(4_000);

    const { anomalies, count } = analyze(workload, history, "serializable");
    expect(anomalies.map(([kind]) => kind)).toStrictEqual(["lost-update", "G2-item", "PL-2.99-cycle-exists"]);
    expect(count).toBeGreaterThanOrEqual(updates.length - 1);
  },
);
