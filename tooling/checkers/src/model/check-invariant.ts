/** Runs a user's invariant, and resolves the operations that its violations name. */
import type { AnyOperation, Specification } from "./model.ts";
import { guard, ModelError } from "./model-error.ts";
import { parseCall } from "./partitions.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { describeValue } from "./state-machine.ts";
import { isPlainObject } from "./values.ts";

export interface ViolatedInvariant {
  /** The invariant's own words. */
  readonly message: string;
  readonly calls: readonly RecordedCall[];
}

/** @throws {ModelError} */
export function checkInvariant(
  calls: readonly RecordedCall[],
  specification: Specification<unknown, AnyOperation>,
): readonly ViolatedInvariant[] {
  const { model } = specification;
  if (specification.invariant === undefined) return [];
  const history = calls.map((call) =>
    model?.parse ? Object.freeze({ ...call.recorded, ...parseCall(call, model) }) : call.recorded,
  );
  const returned: unknown = guard("invariant", null, () => specification.invariant?.(history));
  if (!isIterable(returned)) {
    throw new ModelError(
      "invariant",
      `returned ${describeValue(returned)} instead of a list of violations`,
      null,
    );
  }
  const violations = guard("invariant", null, () => [...returned]);
  const byInvocation = new Map<unknown, RecordedCall>(calls.map((call) => [call.recorded.invokedAt, call]));
  return violations.map((violation) => resolveViolation(violation, byInvocation));
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === "object" && value !== null && Symbol.iterator in value;
}

function resolveViolation(
  violation: unknown,
  byInvocation: ReadonlyMap<unknown, RecordedCall>,
): ViolatedInvariant {
  if (
    !isPlainObject(violation) ||
    typeof violation.message !== "string" ||
    !Array.isArray(violation.operations)
  ) {
    const problem = `reported ${describeValue(violation)} instead of { message, operations }`;
    throw new ModelError("invariant", problem, null);
  }
  const calls = violation.operations.map((operation: unknown) => {
    const call = isPlainObject(operation) ? byInvocation.get(operation.invokedAt) : undefined;
    if (call !== undefined) return call;
    const problem = `named ${describeValue(operation)}, which is not an operation of the history`;
    throw new ModelError("invariant", problem, null);
  });
  return { message: violation.message, calls };
}
