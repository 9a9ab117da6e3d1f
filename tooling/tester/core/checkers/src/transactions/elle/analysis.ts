/**
 * Elle's analysis of a history (Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental
 * Observations", VLDB 2020), as Maelstrom runs it (MAELSTROM.md 15). This folder reproduces Elle 0.2.2,
 * quirks included, and is the only place that does.
 *
 * 1. list-append/ and rw-register/ find the anomalies that need no cycle, and infer dependencies.
 * 2. graph/ finds and classifies the cycles among those dependencies.
 * 3. model/ says which anomalies each consistency model prohibits.
 * 4. result.ts turns the anomalies into Maelstrom's verdict.
 */
import { keyword } from "@gossip-glomers/trace";
import type { Transaction, WriteFunction } from "../transaction.ts";
import { cycleExistsRecord, cycleRecord, type ExplainDependency, explainEdge } from "./cycle-records.ts";
import { addProcessEdges, addRealtimeEdges } from "./graph/client-order.ts";
import { type ClassifiedCycle, findCycles } from "./graph/cycle-kinds.ts";
import { GraphBuilder } from "./graph/graph.ts";
import type { Precedence } from "./graph/relation.ts";
import { findTwoCycles } from "./two-cycles.ts";
import { type Anomalies, type AnomalyCase, addCases, cycleWitness, type WitnessGroup } from "./witness.ts";

/**
 * The maximum number of edges that one cycle search may visit. Each search covers one cycle kind in one
 * strongly connected component. This budget lasts at most a second, matching Elle's timeout.
 */
const CYCLE_SEARCH_BUDGET_EDGES = 20_000_000;

/** The parts of the analysis that differ between lists and registers. */
export interface DataType {
  readonly write: WriteFunction;
  /**
   * Adds data dependencies to `graph`. Also adds any non-cycle anomalies to `anomalies`.
   *
   * @throws {UncheckableHistory}
   */
  readonly inferDependencies: (
    transactions: readonly Transaction[],
    graph: GraphBuilder,
    anomalies: Anomalies,
  ) => ExplainDependency;
  readonly precedence: Precedence;
}

export interface ElleAnalysis {
  readonly transactions: readonly Transaction[];
  readonly workload: DataType;
  /** All anomalies that were found, prohibited or not. */
  readonly anomalies: Anomalies;
  /** Finds two-transaction cycles of the given kinds. */
  readonly findTwoCycles: (kinds: ReadonlySet<string>) => WitnessGroup;
}

/**
 * @param events the order of invocations and completions, as in `CallHistory`
 * @param prohibited the prohibited anomalies, which decide whether process or real-time order is needed
 * @throws {UncheckableHistory} where Elle throws
 */
export function analyzeLikeElle(
  workload: DataType,
  transactions: readonly Transaction[],
  events: readonly number[],
  prohibited: ReadonlySet<string>,
): ElleAnalysis {
  const anomalies: Anomalies = new Map();
  const builder = new GraphBuilder(transactions.length);
  const explain = workload.inferDependencies(transactions, builder, anomalies);

  // Real-time order includes process order, so the graph never needs both.
  const prohibitsVariant = (suffix: string): boolean => [...prohibited].some((kind) => kind.endsWith(suffix));
  if (prohibitsVariant("-realtime")) addRealtimeEdges({ calls: transactions, events }, builder);
  else if (prohibitsVariant("-process")) addProcessEdges(transactions, builder);
  if (builder.isEmpty) addCases(anomalies, "empty-transaction-graph", [{ record: {}, witness: null }]);

  const graph = builder.build();
  const { cycles, proofs, undecided } = findCycles(graph, workload.precedence, CYCLE_SEARCH_BUDGET_EDGES);
  for (const cycle of cycles) addCases(anomalies, cycle.kind, [cycleCase(cycle, transactions, explain)]);
  for (const proof of proofs) {
    const completions = proof.vertices.flatMap((vertex) => transactions[vertex]?.completion ?? []);
    addCases(anomalies, proof.kind, [{ record: cycleExistsRecord(proof, completions), witness: null }]);
  }
  for (const { kind, componentSize } of undecided) {
    const record = {
      type: keyword("cycle-search-timeout"),
      "anomaly-spec-type": keyword(kind),
      "scc-size": componentSize,
    };
    addCases(anomalies, "cycle-search-timeout", [{ record, witness: null }]);
  }
  return {
    transactions,
    workload,
    anomalies,
    findTwoCycles: (kinds) => findTwoCycles(graph, transactions, workload.precedence, explain, kinds),
  };
}

/** A placeholder for an analysis that was skipped, or that Elle would not finish. */
export function emptyAnalysis(workload: DataType, transactions: readonly Transaction[]): ElleAnalysis {
  const noCycles: WitnessGroup = { names: [], witnesses: [], count: 0 };
  return { transactions, workload, anomalies: new Map(), findTwoCycles: () => noCycles };
}

function cycleCase(
  { kind, vertices, relations }: ClassifiedCycle,
  transactions: readonly Transaction[],
  explain: ExplainDependency,
): AnomalyCase {
  const members = vertices.flatMap((vertex) => transactions[vertex] ?? []);
  const edges = members.map((from, i) => {
    const to = members[(i + 1) % members.length] ?? from;
    return explainEdge(explain, relations[i] ?? 0, from, to);
  });
  const completions = members.map(({ completion }) => completion);
  const edgeRecords = edges.map(({ record }) => record);
  return { record: cycleRecord(kind, completions, edgeRecords), witness: cycleWitness(edges) };
}
