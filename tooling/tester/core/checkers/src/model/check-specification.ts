/** The checker of a workload that is specified by a model, an invariant, or both. */
import type { Call, Datum, DatumRecord, Run } from "@gossip-glomers/trace";
import { operationRecord } from "../datum/operation-record.ts";
import { mergeValidity, type Verdict } from "../verdict.ts";
import { checkInvariant, type ViolatedInvariant } from "./check-invariant.ts";
import { checkModel, type KeyResult, type ModelOptions } from "./check-model.ts";
import type { AnyOperation, Specification } from "./model.ts";
import { recordCalls } from "./recorded-operations.ts";

/** results.edn lists at most this many invariant violations. Its count includes all of them. */
const MAX_LISTED_VIOLATIONS = 10;

export interface SpecificationAnalysis {
  readonly kind: "specification";
  /** The result for each of the model's keys. Empty if there is no model. */
  readonly keys: readonly KeyResult[];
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
  const keys = model ? checkModel(calls, model, options) : [];
  return {
    valid: mergeValidity([violations.length === 0, ...keys.map(({ valid }) => valid)]),
    result: {
      linearizable: model && modelRecord(keys),
      invariant: invariant && invariantRecord(violations),
    },
    analysis: { kind: "specification", keys, violations },
  };
}

function modelRecord(keys: readonly KeyResult[]): DatumRecord {
  const toRecord = ({ key, deadEnd }: KeyResult): DatumRecord => ({
    key: key ?? undefined,
    op: deadEnd === null ? undefined : callRecord(deadEnd.blocked),
  });
  return {
    "key-count": keys.length,
    failures: keys.filter(({ valid }) => valid === false).map(toRecord),
    undecided: keys.filter(({ valid }) => valid === "unknown").map(toRecord),
  };
}

function invariantRecord(violations: readonly ViolatedInvariant[]): DatumRecord {
  const listed = violations.slice(0, MAX_LISTED_VIOLATIONS);
  return {
    "violation-count": violations.length,
    violations: listed.map(({ message, calls }) => ({ message, ops: calls.map(callRecord) })),
  };
}

function callRecord({ invocation, completion }: Call): Datum {
  return operationRecord(completion ?? invocation);
}
