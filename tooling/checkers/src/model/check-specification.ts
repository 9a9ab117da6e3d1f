/** The checker of a workload that is specified by a model, an invariant, or both. */
import type { DatumRecord } from "@gossip-glomers/history";
import { operationRecord } from "../datum/operation-record.ts";
import type { Run } from "../run/run.ts";
import { mergeValidity, type Verdict } from "../verdict.ts";
import { checkInvariant, type ViolatedInvariant } from "./check-invariant.ts";
import { checkPartitions, type ModelOptions, type PartitionResult } from "./check-model.ts";
import type { AnyOperation, Specification } from "./model.ts";
import { partitionCalls } from "./partitions.ts";
import { type RecordedCall, recordCalls } from "./recorded-operations.ts";

/** results.edn lists this many violations of the invariant, and counts all. */
const MAX_LISTED_VIOLATIONS = 10;

export interface SpecificationAnalysis {
  readonly kind: "specification";
  /** The result for each of the model's keys. Empty if there is no model. */
  readonly partitions: readonly PartitionResult[];
  readonly violations: readonly ViolatedInvariant[];
}

/**
 * @throws {ModelError} if the model or the invariant is at fault
 * @throws {MalformedOperationError} if the model's `parse` rejects an operation
 */
export function checkSpecification(
  run: Run,
  specification: Specification<unknown, AnyOperation>,
  options: ModelOptions = {},
): Verdict<SpecificationAnalysis> {
  const { model, invariant } = specification;
  const calls = recordCalls(run.history);
  const violations = checkInvariant(calls, specification);
  const partitions = model ? checkPartitions(partitionCalls(calls, model), model, options) : [];
  return {
    valid: mergeValidity([violations.length === 0, ...partitions.map(({ valid }) => valid)]),
    result: {
      linearizable: model && modelRecord(partitions),
      invariant: invariant && invariantRecord(violations),
    },
    analysis: { kind: "specification", partitions, violations },
  };
}

function modelRecord(partitions: readonly PartitionResult[]): DatumRecord {
  const toRecord = ({ key, blocked }: PartitionResult): DatumRecord => ({
    key: key ?? undefined,
    op: blocked && callRecord(blocked.call),
  });
  return {
    "key-count": partitions.length,
    failures: partitions.filter(({ valid }) => valid === false).map(toRecord),
    undecided: partitions.filter(({ valid }) => valid === "unknown").map(toRecord),
  };
}

function invariantRecord(violations: readonly ViolatedInvariant[]): DatumRecord {
  const listed = violations.slice(0, MAX_LISTED_VIOLATIONS);
  return {
    "violation-count": violations.length,
    violations: listed.map(({ message, calls }) => ({ message, ops: calls.map(callRecord) })),
  };
}

function callRecord({ invocation, completion }: RecordedCall): ReturnType<typeof operationRecord> {
  return operationRecord(completion ?? invocation);
}
