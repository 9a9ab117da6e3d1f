/** Cycles and their edges in the form that Elle writes to results.edn (MAELSTROM.md 15.2). */
import { type DatumRecord, EdnList, keyword, type Operation } from "@gossip-glomers/trace";
import { operationRecord } from "../../datum/operation-record.ts";
import type { Call, MicroOperation, Transaction } from "../transaction.ts";
import type { CycleProof } from "./graph/cycle-kinds.ts";
import { DATA, PROCESS, REALTIME, relationNames } from "./graph/relation.ts";
import type { CycleEdge } from "./witness.ts";

/** The two micro-operations behind a data dependency. */
export interface DependencyExplanation {
  /** Contains `:type`, `:key` and `:value`. For ww and rw, it also contains `:value'`. */
  readonly record: DatumRecord;
  readonly fromStep: MicroOperation;
  readonly toStep: MicroOperation;
}

/** Explains why `from` precedes `to` by `relation`, which is WW, WR or RW. */
export type ExplainDependency = (
  relation: number,
  from: Transaction,
  to: Transaction,
) => DependencyExplanation | undefined;

export interface ExplainedEdge extends CycleEdge {
  /** The edge's entry in the `:steps` of a cycle. */
  readonly record: DatumRecord;
}

export function explainEdge(
  explain: ExplainDependency,
  relation: number,
  from: Transaction,
  to: Transaction,
): ExplainedEdge {
  if (relation === PROCESS || relation === REALTIME) {
    return { relation, from, to, record: clientOrderRecord(relation, from, to) };
  }
  const explanation = explain(relation, from, to);
  if (explanation === undefined) {
    throw new Error(
      `No step explains why operation ${from.completion.index} precedes ${to.completion.index}.`,
    );
  }
  const { fromStep, toStep } = explanation;
  const record = {
    ...explanation.record,
    "a-mop-index": from.steps.indexOf(fromStep),
    "b-mop-index": to.steps.indexOf(toStep),
  };
  return { relation, from, to, fromStep, toStep, record };
}

/** The record of an edge whose `relation` is PROCESS or REALTIME. */
export function clientOrderRecord(relation: number, from: Call, to: Call): DatumRecord {
  if (relation === PROCESS) return { type: keyword("process"), process: from.process };
  return {
    type: keyword("realtime"),
    "a'": operationRecord(from.completion),
    b: operationRecord(to.invocation),
  };
}

/** Elle repeats the first operation at the end of `:cycle`. */
export function cycleRecord(
  kind: string,
  operations: readonly Operation[],
  edgeRecords: readonly DatumRecord[],
): DatumRecord {
  return {
    cycle: [...operations, ...operations.slice(0, 1)].map(operationRecord),
    steps: new EdnList(edgeRecords),
    type: keyword(kind),
  };
}

/** The record of an anomaly such as `PL-1-cycle-exists`. */
export function cycleExistsRecord(
  { kind, model, relations, isExtendedByRw }: CycleProof,
  operations: readonly Operation[],
): DatumRecord {
  // Add the predicate variant of each dependency (`wwp` for `ww`), as Elle does, although Maelstrom's
  // workloads have no predicates.
  const dataNames = relationNames(relations & DATA).flatMap((name) => [name, `${name}p`]);
  const names = [...dataNames, ...relationNames(relations & ~DATA)];
  const union = ["union", ...names].map(keyword);
  const rwUnion = ["union", "rw", "rwp"].map(keyword);
  return {
    type: keyword(kind),
    not: keyword(model),
    subgraph: isExtendedByRw ? [keyword("extension"), union, rwUnion] : union,
    "scc-size": operations.length,
    scc: new Set(operations.map(({ index }) => index).sort((a, b) => a - b)),
  };
}
