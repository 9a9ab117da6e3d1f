/** The checker of a defined workload: its model, its invariant, or both. */
import {
  type Checker,
  checkSpecification,
  type InvariantViolation,
  ModelError,
  type ModelOperation,
} from "@gossip-glomers/checkers";
import type { Operation, Run } from "@gossip-glomers/trace";
import { type Call, findDeclaredError, readCalls } from "./calls.ts";
import type { Definition, Messages, UncheckedFunction } from "./definition.ts";
import { runDeterministically } from "./determinism.ts";
import { createModel, parseOperation } from "./model.ts";
import { isPlainObject } from "./schema.ts";
import { explainThrown, quote, UserFunction } from "./user-code.ts";
import { createWorkloadError, type Locate, WorkloadError } from "./workload-error.ts";

/** If the workload's code is at fault, the checker throws a `ModelError` whose cause is a `WorkloadError`. */
export function createChecker(definition: Definition): Checker {
  const { messages, model, invariant, locate } = definition;
  return (run, { monitor }) => {
    const canIgnore = model?.canIgnore ?? null;
    const calls = invariant === null && canIgnore === null ? [] : readCalls(messages, run.history);
    const ignoring = canIgnore !== null && { canIgnore: adaptCanIgnore(canIgnore, calls, locate) };
    const specification = {
      parse: (op: ModelOperation) => parseOperation(messages, op),
      ...(model !== null && { model: { ...createModel(definition, model), ...ignoring } }),
      ...(invariant !== null && { invariant: () => findViolations(invariant, calls, locate) }),
    };
    try {
      return checkSpecification(
        withoutUndeclaredErrors(run, messages),
        specification,
        monitor && { monitor },
      );
    } catch (error) {
      if (!(error instanceof ModelError) || error.cause instanceof WorkloadError) throw error;
      throw new ModelError(error.part, "is at fault", error.operation, {
        cause: locateModelError(error, locate),
      });
    }
  };
}

/**
 * Ignores a call only if the user's predicate returns exactly `true`. An accidental truthy result could
 * otherwise fail a correct node.
 */
function adaptCanIgnore(
  canIgnore: UncheckedFunction,
  calls: readonly Call[],
  locate: Locate,
): (op: { readonly invokedAt: number }) => boolean {
  const caller = new UserFunction(locate, ["model", "canIgnore"]);
  const history = Object.freeze([...calls]);
  const byStart = new Map(calls.map((call) => [call.start, call]));
  return ({ invokedAt }) => caller.watch(() => canIgnore(byStart.get(invokedAt), history)) === true;
}

/**
 * Clears errors that the workload declares only for a different message type. A `Model` shares one error list
 * across all types, so it would accept such an error as a regular answer.
 */
function withoutUndeclaredErrors(run: Run, messages: Messages): Run {
  const names = new Set([...messages.values()].flatMap(({ errors }) => [...errors.keys()]));
  const anyMessage = { errors: names };
  const isAmbiguous = (op: Operation): boolean =>
    findDeclaredError(anyMessage, op) !== undefined &&
    findDeclaredError(messages.get(op.f) ?? anyMessage, op) === undefined;
  if (!run.history.some(isAmbiguous)) return run;
  return { ...run, history: run.history.map((op) => (isAmbiguous(op) ? { ...op, error: null } : op)) };
}

/** Adds the source line to a model bug that the checkers found, such as a state that cannot be compared. */
function locateModelError({ part, operation, problem, cause }: ModelError, locate: Locate): WorkloadError {
  const path = part === "step" && operation !== null ? ["model", part, operation.f] : ["model", part];
  if (cause !== undefined) return explainThrown(locate, path, cause);
  return createWorkloadError(locate, { part: path, problem });
}

function findViolations(
  invariant: UncheckedFunction,
  calls: readonly Call[],
  locate: Locate,
): readonly InvariantViolation[] {
  const caller = new UserFunction(locate, ["invariant"]);
  const collect = (): unknown => {
    // Pass a copy, because the invariant may sort the calls. If the invariant is a generator, consume it
    // here, so that its body runs inside `caller.call`.
    const returned = invariant([...calls]);
    return isIterable(returned) ? [...returned] : returned;
  };
  const violations = runDeterministically(() =>
    caller.call(collect, () => `a history of ${calls.length} calls`),
  );
  if (!Array.isArray(violations)) {
    throw caller.mistake(
      `returned ${quote(violations)}, but must return or yield its violations`,
      "Each is { message, calls }. For a correct history, return [].",
    );
  }
  const starts = new Set<unknown>(calls.map(({ start }) => start));
  return violations.map((violation: unknown) => {
    const { message, name, calls: cited } = isPlainObject(violation) ? violation : {};
    if (typeof message !== "string" || !Array.isArray(cited)) {
      throw caller.mistake(`reported ${quote(violation)}, but a violation is { message, calls }`);
    }
    if (name !== undefined && typeof name !== "string") {
      throw caller.mistake(`reported a violation whose name is ${quote(name)} instead of a string`);
    }
    const operations = cited.map((call: unknown) => {
      if (isPlainObject(call) && starts.has(call.start)) return { invokedAt: Number(call.start) };
      throw caller.mistake(`cited ${quote(call)}, which is not a call of the history`);
    });
    return { message, operations, ...(name !== undefined && { name }) };
  });
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === "object" && value !== null && Symbol.iterator in value;
}
