/** Describes where the search for a linearization ended, in data that no longer needs the model. */
import {
  type DescribedCall,
  type DescribedOutcome,
  describeCall,
  describeTransition,
} from "./describe-call.ts";
import { ModelError } from "./model-error.ts";
import type { AnyModel, ModelEntry } from "./partitions.ts";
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
  /** The keys and primitive values in its result that no allowed result has, each as a string. */
  readonly unexpectedValues: readonly string[];
  /** The states after all operations that completed earlier. The first is that of `linearization`. */
  readonly states: readonly PossibleState[];
  /** Whether other states are possible too. */
  readonly hasMoreStates: boolean;
  /** The last operations of a longest linearization. */
  readonly linearization: readonly LinearizedCall[];
  /** How many operations precede those, and the state after them. */
  readonly omittedCount: number;
  readonly startState: string;
  /** The other operations that were invoked before `blocked` completed, and are not linearized. */
  readonly unplaced: readonly DescribedCall[];
  /**
   * Those of them whose outcome is unknown, and that the model lets take effect in none of these states, nor in
   * an earlier one of `linearization`. Such a model blames a correct node if the operation did take effect.
   */
  readonly refused: readonly DescribedCall[];
}

/**
 * @param search one that has not reached its goal
 * @throws {ModelError} if the model does not repeat its answers
 */
export function describeDeadEnd(
  model: AnyModel,
  entries: readonly ModelEntry[],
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
    // The path's states belong to the search's machine, but every machine gives its initial state the same
    // id.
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
    omittedCount,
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

/** An operation that fails in every state, such as a cas from a value that never occurs, is not refused. */
function isRefused(machine: StateMachine, entry: ModelEntry, states: ReadonlySet<InternedState>): boolean {
  let lacksResult = false;
  for (const state of states) {
    const transitions = listTransitions(machine, state, entry);
    if (transitions === null || transitions.some(({ error }) => error === undefined)) return false;
    if (transitions.length === 0) lacksResult = true;
  }
  return lacksResult;
}

/** Returns null if the model fails. The search may never have tried this state, so the verdict stands. */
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

/** Puts the most completed operations first, and then the fewest indeterminate ones. */
function compareByLength(a: Configuration, b: Configuration): number {
  return countLinearized(b) - countLinearized(a) || (a.usage?.length ?? 0) - (b.usage?.length ?? 0);
}

function listSteps(path: Path | null): readonly Path[] {
  const steps: Path[] = [];
  for (let step = path; step !== null; step = step.previous) steps.push(step);
  return steps.reverse();
}

/**
 * Replays the linearization, and throws if the model now answers differently. A model that keeps its state in
 * a variable, or draws random numbers, would otherwise get a correct node blamed.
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
