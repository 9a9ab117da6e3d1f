/**
 * Implements the register as a `Model`, so that we can reuse the generic code for witnesses and diagrams.
 * This module only explains violations. The verdict comes from the much faster search in
 * `../linearizability`.
 */
import type { Datum } from "@gossip-glomers/trace";
import { identityOf, identityText } from "../datum/identity.ts";
import type { ClientRegisterOp } from "../linearizability/client-ops.ts";
import { effectOf } from "../linearizability/register-op.ts";
import { readErrorName } from "../run/error-name.ts";
import { type DeadEnd, describeDeadEnd } from "./dead-end.ts";
import type { Model, ModelOperation, Transition } from "./model.ts";
import type { ModelEntry } from "./partitions.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";
import { findWitness, isContradictory } from "./witness.ts";

/** Non-primitive values are represented by their EDN text. */
type Value = null | boolean | number | string;

interface Arguments {
  readonly value?: Value;
  readonly from?: Value;
  readonly to?: Value;
  /** The possible register values at the start of the search window. See `summarizeBefore`. */
  readonly values?: readonly Value[];
}

const MISSING = "key-does-not-exist";
const MISMATCH = "precondition-failed";

/**
 * How many of the latest operations to search for a witness. Smaller windows are tried if a search is too
 * large.
 */
const WINDOW_SIZES_OPS: readonly number[] = [60, 20, 8];

/** The search for the report's diagram gets this many steps, plus `DIAGRAM_STEPS_PER_OP` per operation. */
const DIAGRAM_STEPS = 100_000;
const DIAGRAM_STEPS_PER_OP = 10;

const REGISTER: Model<Value, ModelOperation<string, Arguments, unknown>> = {
  initial: null,
  errors: [MISSING, MISMATCH],
  step(state, { f, input }): readonly Transition<Value, unknown>[] {
    const missing = state === null ? [{ error: MISSING }] : [];
    switch (f) {
      case "read":
        return [{ output: state }, ...missing];
      case "write":
        return [{ state: input.value ?? null }];
      case "cas":
        return [state === input.from ? { state: input.to ?? null } : { error: MISMATCH }, ...missing];
      default:
        // This is the summary operation from `summarizeBefore`, which may write any of several values.
        return (input.values ?? []).map((value) => ({ state: value }));
    }
  },
};

/**
 * Returns a few contradictory operations, in invocation order. The contradiction holds no matter which other
 * operations took effect. Returns null if the latest operations contain no such subset.
 *
 * @param blocked the operation whose completion makes the history non-linearizable
 */
export function findRegisterWitness(
  ops: readonly ClientRegisterOp[],
  blocked: ClientRegisterOp,
): readonly ClientRegisterOp[] | null {
  const relevant = ops.filter(({ invokedAt }) => invokedAt < blocked.completedAt);
  const completed = relevant.filter(({ completedAt }) => Number.isFinite(completedAt));
  const allEntries = relevant.flatMap(toEntry);
  for (const size of WINDOW_SIZES_OPS) {
    const start = Math.min(completed.at(-size)?.invokedAt ?? 0, blocked.invokedAt);
    const entries = summarizeBefore(start, allEntries);
    const blockedEntry = entries.find(({ invokedAt }) => invokedAt === blocked.invokedAt);
    if (blockedEntry === undefined || !isContradictory(REGISTER, entries, blockedEntry)) continue;
    const witness = findWitness(REGISTER, entries, blockedEntry);
    if (witness.assumedCount > 0) continue;
    const invocations = new Set(witness.entries.map(({ invokedAt }) => invokedAt));
    return relevant.filter(({ invokedAt }) => invocations.has(invokedAt));
  }
  return null;
}

/**
 * Replaces all operations before `start` with one summary operation. The summary can write any value that
 * they wrote. Updates still running at `start` may also take effect later. This simplification rules out no
 * valid order, so any contradiction that remains also exists in the full history.
 */
function summarizeBefore(start: number, entries: readonly RegisterEntry[]): readonly ModelEntry[] {
  const earlier = entries.filter(({ invokedAt }) => invokedAt < start);
  const updates = earlier.filter(({ isReadOnly }) => !isReadOnly);
  const recent = entries.slice(earlier.length);
  const [first] = updates;
  if (first === undefined) return recent;
  const values = new Set(updates.map(({ op }) => op.input.value ?? op.input.to ?? null));
  // History positions are integers. Use two fractional positions just before `start`, so that the summary
  // ends before the running updates begin, and those begin before any recent operation.
  const summaryEnd = start - 0.5;
  const runningStart = start - 0.25;
  const summary: ModelEntry = {
    ...first,
    op: { f: "earlier", input: { values: [...values] }, output: undefined },
    invokedAt: -1,
    completedAt: summaryEnd,
    isOptional: true,
  };
  const stillRunning = updates.filter(({ completedAt }) => completedAt > start);
  return [
    summary,
    ...stillRunning.map((entry) => ({ ...entry, invokedAt: runningStart, isOptional: true })),
    ...recent,
  ];
}

/**
 * Returns the longest linearization that precedes `blocked`. Returns null if `ModelSearch` does not reach
 * that operation.
 */
export function findRegisterDeadEnd(
  ops: readonly ClientRegisterOp[],
  blocked: ClientRegisterOp,
): DeadEnd | null {
  const entries = ops.flatMap(toEntry);
  const search = new ModelSearch(new StateMachine(REGISTER), entries);
  const isExhausted = search.run(DIAGRAM_STEPS + DIAGRAM_STEPS_PER_OP * entries.length) === "exhausted";
  if (search.blocked?.invokedAt !== blocked.invokedAt) return null;
  const deadEnd = describeDeadEnd(REGISTER, { entries, skippedCount: 0 }, search);
  return deadEnd && { ...deadEnd, hasMoreStates: deadEnd.hasMoreStates || !isExhausted };
}

interface RegisterEntry extends ModelEntry {
  readonly op: ModelOperation<string, Arguments, unknown>;
}

/** Returns no entry for an operation that neither observes nor changes the register. */
function toEntry(registerOp: ClientRegisterOp): readonly RegisterEntry[] {
  const { invocation, end, argument, expected, excluded, written, invokedAt, completedAt } = registerOp;
  const type = end.type === "invoke" ? "info" : end.type;
  const isReadOnly = written === undefined;
  const observesNothing = type === "info" || (expected === undefined && excluded === undefined);
  if (isReadOnly && observesNothing) return [];

  const { f } = invocation;
  const result = f === "read" ? toValue(argument) : {};
  const op = { f, input: readArguments(f, argument), output: type === "ok" ? result : undefined };
  const error = type === "fail" ? readErrorName(end) : undefined;
  const facts = { type, error, process: Number(end.process), invokedAt, completedAt, isFinal: false };
  const recorded = { f, input: null, output: undefined, ...facts };
  const call = { invocation, completion: end === invocation ? null : end, recorded };
  return [{ call, op, invokedAt, completedAt, error, isReadOnly, isOptional: false }];
}

function readArguments(f: string, argument: Datum): Arguments {
  if (f === "read") return {};
  if (f === "write") return { value: toValue(argument) };
  const { expected = null, written = expected } = effectOf(f, argument) ?? {};
  return { from: toValue(expected), to: toValue(written) };
}

function toValue(datum: Datum): Value {
  const identity = identityOf(datum);
  return identityText(identity) ?? identity;
}
