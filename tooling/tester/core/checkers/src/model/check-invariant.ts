/** Runs a user's invariant, and resolves the operations that its violations name. */
import { type DescribedCall, describeCall } from "./describe-call.ts";
import type { AnyOperation, RecordedOperation, Specification } from "./model.ts";
import { guard, ModelError } from "./model-error.ts";
import { type AnyModel, parseCall } from "./partitions.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { describeValue } from "./state-machine.ts";
import { isPlainObject } from "./values.ts";

export interface ViolatedInvariant {
  /** The message that the invariant returned. */
  readonly message: string;
  /** The invariant's name for the broken property, if it gives one. */
  readonly name: string | null;
  readonly calls: readonly DescribedCall[];
}

/** @throws {ModelError} */
export function checkInvariant(
  calls: readonly RecordedCall[],
  specification: Specification<unknown, AnyOperation>,
): readonly ViolatedInvariant[] {
  const parser = specification.model ?? specification;
  if (specification.invariant === undefined) return [];
  const operations = calls.map((call) => toOperation(call, parser));
  // The invariant gets a copy, which it may sort.
  const returned: unknown = guard("invariant", null, () => specification.invariant?.([...operations]));
  if (!isIterable(returned)) {
    throw new ModelError(
      "invariant",
      `returned ${describeValue(returned)} instead of a list of violations`,
      null,
    );
  }
  // A generator runs, and may throw, only when it is iterated.
  const violations = guard("invariant", null, () => [...returned]);
  const callsByInvocation = new Map<unknown, RecordedCall>(
    calls.map((call) => [call.recorded.invokedAt, call]),
  );
  function describe(invokedAt: unknown): DescribedCall | undefined {
    const call = callsByInvocation.get(invokedAt);
    return call && describeCall(call, toOperation(call, parser));
  }
  return violations.map((violation) => resolveViolation(violation, describe));
}

/** An invariant sees the same input and output as the model, if there is one. */
function toOperation(call: RecordedCall, parser: Pick<AnyModel, "parse">): RecordedOperation<AnyOperation> {
  if (parser.parse === undefined) return call.recorded;
  return Object.freeze({ ...call.recorded, ...parseCall(call, parser) });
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
  const name = typeof violation.name === "string" ? violation.name : null;
  return { message: violation.message, name, calls };
}
