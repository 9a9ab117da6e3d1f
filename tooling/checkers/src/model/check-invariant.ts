/** Runs a user's invariant, and resolves the operations that its violations name. */
import { type DescribedCall, describeCall } from "./describe-call.ts";
import type { AnyOperation, Specification } from "./model.ts";
import { guard, ModelError } from "./model-error.ts";
import { parseCall } from "./partitions.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { describeValue } from "./state-machine.ts";
import { isPlainObject } from "./values.ts";

export interface ViolatedInvariant {
  /** The invariant's own words. */
  readonly message: string;
  readonly calls: readonly DescribedCall[];
}

/** @throws {ModelError} */
export function checkInvariant(
  calls: readonly RecordedCall[],
  specification: Specification<unknown, AnyOperation>,
): readonly ViolatedInvariant[] {
  const { model } = specification;
  if (specification.invariant === undefined) return [];
  const operations = calls.map((call) =>
    model?.parse ? Object.freeze({ ...call.recorded, ...parseCall(call, model) }) : call.recorded,
  );
  // The invariant gets a copy, which it may sort.
  const returned: unknown = guard("invariant", null, () => specification.invariant?.([...operations]));
  if (!isIterable(returned)) {
    throw new ModelError(
      "invariant",
      `returned ${describeValue(returned)} instead of a list of violations`,
      null,
    );
  }
  const violations = guard("invariant", null, () => [...returned]);
  const positions = new Map<unknown, number>(
    calls.map((call, position) => [call.recorded.invokedAt, position]),
  );
  function describe(invokedAt: unknown): DescribedCall | undefined {
    const position = positions.get(invokedAt) ?? -1;
    const call = calls[position];
    const op = operations[position];
    return call && op && describeCall(call, op);
  }
  return violations.map((violation) => resolveViolation(violation, describe));
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === "object" && value !== null && Symbol.iterator in value;
}

function resolveViolation(
  violation: unknown,
  describe: (invokedAt: unknown) => DescribedCall | undefined,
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
    const call = isPlainObject(operation) ? describe(operation.invokedAt) : undefined;
    if (call !== undefined) return call;
    const problem = `named ${describeValue(operation)}, which is not an operation of the history`;
    throw new ModelError("invariant", problem, null);
  });
  return { message: violation.message, calls };
}
