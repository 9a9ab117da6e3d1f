/**
 * Decides whether a history is linearizable under a model.
 *
 * One invalid key decides the verdict, and refuting it may be much cheaper than searching the others. So the
 * keys are searched round-robin, a few steps at a time. Once a key is refuted, the current round still
 * finishes, so that the report can name other keys that fail just as quickly.
 */
import type { Operation } from "@gossip-glomers/trace";
import { SearchRunner, type SearchStatus } from "../linearizability/search-runner.ts";
import type { SearchMonitor } from "../search-budget.ts";
import type { Validity } from "../verdict.ts";
import { type Counterexample, deferCounterexample } from "./counterexample.ts";
import { type DeadEnd, describeDeadEnd } from "./dead-end.ts";
import { skipForcedPrefix } from "./forced-prefix.ts";
import { createGuidedSearch } from "./guided-search.ts";
import { type AnyModel, type ModelEntry, type Partition, partitionCalls } from "./partitions.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { ModelSearch } from "./search.ts";
import { type InternedState, StateMachine } from "./state-machine.ts";

/** The default budget of a key is this many steps, plus `DEFAULT_STEPS_PER_OP` for each operation. */
const DEFAULT_STEPS = 3_000_000;
const DEFAULT_STEPS_PER_OP = 50;

const STEPS_PER_TURN = 500;

/**
 * When the normal search has used this fraction of its budget, we try two shortcuts: forced-prefix.ts, and
 * then guided-search.ts. The guided search may use `GUIDED_SEARCH_SHARE` of the budget.
 */
const SHORTCUTS_AFTER_SHARE = 1 / 100;
const GUIDED_SEARCH_SHARE = 1 / 3;

/**
 * Limits the memory held by paused searches. Once their combined step count reaches this limit, we stop
 * pausing, and finish each key's search before moving on.
 */
const MAX_PAUSED_STEPS = 1_000_000;

export interface ModelOptions {
  /** The budget of each key, in steps. */
  readonly configurations?: number;
  readonly monitor?: SearchMonitor;
}

export interface KeyResult extends Pick<Partition, "key"> {
  /** Unknown if the budget ran out, or if another key was refuted first. */
  readonly valid: Validity;
  readonly steps: number;
  /**
   * Where the search ended. Null if the key is valid, or if the search stopped because another key was
   * refuted.
   */
  readonly deadEnd: DeadEnd | null;
  /**
   * Computes a counterexample on demand, because it takes extra searches and only reports need it. Set only
   * for an invalid key.
   */
  readonly counterexample: (() => Counterexample) | null;
  /**
   * Lists the indeterminate operations that cannot take effect in the model's final state. Present only for a
   * valid key.
   */
  readonly listWaiting?: () => readonly Operation[];
}

/** The search of one key, with its budget. */
interface Task {
  /** The model, with its initial state advanced past the partition's skipped operations. */
  model: AnyModel;
  partition: Partition;
  search: ModelSearch;
  readonly runner: SearchRunner;
  readonly budgetSteps: number;
  hasTriedGuidedSearch: boolean;
}

/** Returns a result for each key, in the order of their first operations. */
export function checkModel(
  calls: readonly RecordedCall[],
  model: AnyModel,
  options: ModelOptions,
): readonly KeyResult[] {
  const results = new Map<Partition, KeyResult>();
  const paused = new Map<Partition, Task>();
  let pausedSteps = 0;
  let isRefuted = false;
  let remaining = partitionCalls(calls, model);
  while (remaining.length > 0 && !isRefuted) {
    for (const partition of remaining) {
      const task = paused.get(partition) ?? startTask(partition, model, options);
      const { runner } = task;
      pausedSteps -= runner.steps;
      const mustFinish = pausedSteps >= MAX_PAUSED_STEPS && !isRefuted;
      let status = takeTurn(task);
      while (mustFinish && status === "paused" && !runner.isStopped) status = takeTurn(task);
      results.set(partition, summarize(task, status, calls));
      if (status === "exhausted") isRefuted = true;
      const getsAnotherTurn = status === "paused" && !runner.isStopped && !isRefuted;
      if (getsAnotherTurn) {
        paused.set(partition, task);
        pausedSteps += runner.steps;
      } else {
        paused.delete(partition);
      }
    }
    remaining = [...paused.keys()];
  }
  return [...results.values()];
}

function startTask(partition: Partition, model: AnyModel, options: ModelOptions): Task {
  const { entries } = partition;
  const { configurations = DEFAULT_STEPS + DEFAULT_STEPS_PER_OP * entries.length, monitor } = options;
  const search = new ModelSearch(new StateMachine(model), entries);
  return {
    model,
    partition,
    search,
    runner: new SearchRunner({ configurations, ...monitor }),
    budgetSteps: configurations,
    hasTriedGuidedSearch: false,
  };
}

/** Continues a key's search for one turn. Tries the shortcuts if the search turns out to be hard. */
function takeTurn(task: Task): SearchStatus {
  const { model, partition, search, runner, budgetSteps } = task;
  const status = runner.run(search, STEPS_PER_TURN);
  const isHard = status === "paused" && runner.steps >= budgetSteps * SHORTCUTS_AFTER_SHARE;
  if (!isHard || task.hasTriedGuidedSearch || runner.isStopped) return status;
  if (restartAfterPrefix(task)) return status;
  task.hasTriedGuidedSearch = true;
  const guided = createGuidedSearch(model, partition.entries);
  const hasFoundOrder =
    guided !== null && runner.run(guided, budgetSteps * GUIDED_SEARCH_SHARE) === "reached-goal";
  return hasFoundOrder ? "reached-goal" : status;
}

/**
 * If the search is still inside the forced prefix, restarts it at the end of that prefix, and returns true.
 */
function restartAfterPrefix(task: Task): boolean {
  const { model, partition, search } = task;
  const { count, state } = skipForcedPrefix(model, partition.entries);
  const isWithinPrefix = partition.entries.slice(0, count).some((entry) => entry === search.blocked);
  if (!isWithinPrefix) return false;
  task.model = { ...model, initial: state };
  task.partition = {
    key: partition.key,
    entries: partition.entries.slice(count),
    skippedCount: partition.skippedCount + count,
  };
  task.search = new ModelSearch(new StateMachine(task.model), task.partition.entries);
  return true;
}

function summarize(
  { model, partition, search, runner }: Task,
  status: SearchStatus,
  calls: readonly RecordedCall[],
): KeyResult {
  const { key, entries } = partition;
  const { blocked } = search;
  const { steps } = runner;
  if (status === "reached-goal" || blocked === null) {
    const [lastState] = search.furthest.keys();
    const listWaiting = () => (lastState === undefined ? [] : listWaitingCalls(model, entries, lastState));
    return { key, valid: true, steps, deadEnd: null, counterexample: null, listWaiting };
  }
  // Describing a dead end is expensive, so skip it for a search that is only waiting for its next turn.
  const hasEnded = status === "exhausted" || runner.isStopped;
  const deadEnd = hasEnded ? describeDeadEnd(model, partition, search) : null;
  if (status === "paused") return { key, valid: "unknown", steps, deadEnd, counterexample: null };
  return {
    key,
    valid: false,
    steps,
    deadEnd,
    counterexample: deadEnd && deferCounterexample(model, calls, partition, blocked, deadEnd),
  };
}

/** Lists the indeterminate operations for which the model has no transition in `state`. */
function listWaitingCalls(
  model: AnyModel,
  entries: readonly ModelEntry[],
  state: InternedState,
): readonly Operation[] {
  const machine = new StateMachine(model);
  return entries
    .filter((entry) => !Number.isFinite(entry.completedAt) && machine.transitions(state, entry).length === 0)
    .map(({ call }) => call.invocation);
}
