/**
 * Describes where the search for a linearization got stuck. The result is plain data, usable without the
 * model.
 */
import {
  type DescribedCall,
  type DescribedOutcome,
  describeCall,
  describeTransition,
} from "./describe-call.ts";
import { ModelError } from "./model-error.ts";
import type { AnyModel, ModelEntry, Partition } from "./partitions.ts";
import { type Configuration, countLinearized, type ModelSearch, type Path } from "./search.ts";
import { type InternedState, StateMachine } from "./state-machine.ts";
import { listLeaves } from "./values.ts";

/** Only the end of a linearization is described, because printing states is expensive. */
const MAX_DESCRIBED_STEPS = 1000;

export interface LinearizedCall extends DescribedCall {
  readonly stateAfter: string;
  readonly hasChangedState: boolean;
}

export interface PossibleState {
  readonly state: string;
  /** The outcomes that the model allows for the blocked operation in this state. */
  readonly allowed: readonly DescribedOutcome[];
}

export interface DeadEnd {
  /** The operation that could not be linearized. */
  readonly blocked: DescribedCall;
  /**
   * The keys and primitive values that appear in the result of `blocked`, but in no allowed result. All are
   * converted to strings.
   */
  readonly unexpectedValues: readonly string[];
  /**
   * The model's possible states once we have applied all operations that completed before `blocked`.
   * `linearization` ends in `states[0]`.
   */
  readonly states: readonly PossibleState[];
  /** Whether other states are possible too. */
  readonly hasMoreStates: boolean;
  /** The last operations of a longest linearization. */
  readonly linearization: readonly LinearizedCall[];
  /** The number of operations omitted before `linearization`. `startState` is the state after them. */
  readonly omittedCount: number;
  readonly startState: string;
  /** The other operations that were invoked before `blocked` completed, and are not linearized. */
  readonly unplaced: readonly DescribedCall[];
  /**
   * The indeterminate operations in `unplaced` that the model always rejects. We try each in all of `states`,
   * and in the states along `linearization`. If such an operation really took effect, the bug is in the model
   * rather than the node.
   */
  readonly refused: readonly DescribedCall[];
}

/**
 * @param search a search that has not reached its goal
 * @throws {ModelError} if the model is not deterministic
 */
export function describeDeadEnd(
  model: AnyModel,
  { entries, skippedCount }: Omit<Partition, "key">,
  search: ModelSearch,
): DeadEnd | null {
  const { blocked } = search;
  const configurations = [...search.furthest.values()].sort(compareByLength);
  const [longest] = configurations;
  if (blocked === null || longest === undefined) return null;
  const machine = new StateMachine(model);
  const steps = listSteps(longest.path);
  assertRepeatable(machine, steps);

  const omittedCount = Math.max(steps.length - MAX_DESCRIBED_STEPS, 0);
  const startState = machine.describe(steps[omittedCount - 1]?.state ?? machine.initial);
  const linearization = steps.slice(omittedCount).map(({ entry, state, previous }) => ({
    ...describeEntry(entry),
    stateAfter: machine.describe(state),
    // Compare states by ID, because the search created them in a different `StateMachine` instance. The
    // initial state has the same ID in every instance.
    hasChangedState: state.id !== (previous?.state ?? machine.initial).id,
  }));
  const placed = new Set(steps.map(({ entry }) => entry));
  const unplaced = entries.filter(
    (entry) => entry.invokedAt < blocked.completedAt && entry !== blocked && !placed.has(entry),
  );
  const states = new Set([
    machine.initial,
    ...[...steps.slice(omittedCount), ...configurations].map(({ state }) => state),
  ]);
  const refused = unplaced.filter(
    (entry) => !Number.isFinite(entry.completedAt) && isRefused(machine, entry, states),
  );
  return {
    blocked: describeEntry(blocked),
    unexpectedValues: listUnexpectedValues(machine, blocked, configurations),
    states: configurations.map(({ state }) => ({
      state: machine.describe(state),
      allowed: machine.transitions(state, blocked).map(describeTransition),
    })),
    hasMoreStates: search.hasMoreStates,
    linearization,
    omittedCount: skippedCount + omittedCount,
    startState,
    unplaced: unplaced.map(describeEntry),
    refused: refused.map(describeEntry),
  };
}

function listUnexpectedValues(
  machine: StateMachine,
  blocked: ModelEntry,
  configurations: readonly Configuration[],
): readonly string[] {
  if (blocked.call.recorded.type !== "ok") return [];
  const unexpected = new Set(listLeaves(blocked.op.output));
  for (const { state } of configurations) {
    for (const transition of machine.transitions(state, blocked)) {
      if (!("output" in transition)) continue;
      for (const value of listLeaves(transition.output)) unexpected.delete(value);
    }
  }
  return [...unexpected];
}

/**
 * Whether the model refuses the operation. Two conditions must hold: the operation succeeds in none of
 * `states`, and at least one state has no transition for it. Returning an error is a transition, so a cas
 * that always fails does not count as refused.
 */
function isRefused(machine: StateMachine, entry: ModelEntry, states: ReadonlySet<InternedState>): boolean {
  let lacksResult = false;
  for (const state of states) {
    const transitions = listTransitions(machine, state, entry);
    if (transitions === null || transitions.some(({ error }) => error === undefined)) return false;
    if (transitions.length === 0) lacksResult = true;
  }
  return lacksResult;
}

/**
 * Returns null if the model throws a `ModelError`. We may be trying a transition that the search never tried,
 * so the error must not change the verdict.
 */
function listTransitions(machine: StateMachine, state: InternedState, entry: ModelEntry) {
  try {
    return machine.transitions(state, entry);
  } catch (error) {
    if (error instanceof ModelError) return null;
    throw error;
  }
}

export function describeEntry({ call, op, isReadOnly }: ModelEntry): DescribedCall {
  return describeCall(call, op, isReadOnly);
}

/**
 * Sorts configurations by how many completed operations they linearize, highest first. On a tie, prefers
 * fewer indeterminate operations.
 */
function compareByLength(a: Configuration, b: Configuration): number {
  return countLinearized(b) - countLinearized(a) || (a.usage?.length ?? 0) - (b.usage?.length ?? 0);
}

function listSteps(path: Path | null): readonly Path[] {
  const steps: Path[] = [];
  for (let step = path; step !== null; step = step.previous) steps.push(step);
  return steps.reverse();
}

/**
 * Replays the linearization, and throws if the model now answers differently. This catches models that keep
 * state in a variable or draw random numbers. Such a model could make us blame a correct node.
 */
function assertRepeatable(machine: StateMachine, steps: readonly Path[]): void {
  let current: InternedState = machine.initial;
  for (const { entry, state } of steps) {
    const expected = machine.adopt(state);
    if (!machine.successors(current, entry).includes(expected)) {
      const problem = "gave two different answers for the same state and operation, so it is not pure";
      throw new ModelError("step", problem, entry.call.invocation);
    }
    current = expected;
  }
}
