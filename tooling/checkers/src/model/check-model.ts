/**
 * Decides whether a history is linearizable under a model.
 *
 * One invalid key decides the verdict, and it may be much cheaper to refute than the others are to search. So
 * the keys take turns, and the check ends with the round in which a key is refuted.
 */
import { SearchRunner } from "../linearizability/search-runner.ts";
import type { SearchMonitor } from "../search-budget.ts";
import type { Validity } from "../verdict.ts";
import type { AnyModel, ModelEntry, Partition } from "./partitions.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";

/** The default budget of a key is this many steps, plus `DEFAULT_STEPS_PER_OP` for each operation. */
const DEFAULT_STEPS = 3_000_000;
const DEFAULT_STEPS_PER_OP = 50;

const STEPS_PER_TURN = 2000;

/** Paused searches hold memory. When they have this many steps together, keys no longer take turns. */
const MAX_PAUSED_STEPS = 1_000_000;

export interface ModelOptions {
  /** The budget of each key, in steps. */
  readonly configurations?: number;
  readonly monitor?: SearchMonitor;
}

export interface PartitionResult extends Partition {
  /** Unknown if the budget ran out, or if another key was refuted first. */
  readonly valid: Validity;
  /** The first operation that no order explains, or if unknown, that the search did not get past. */
  readonly blocked: ModelEntry | null;
  readonly steps: number;
}

interface Task {
  readonly partition: Partition;
  readonly search: ModelSearch;
  readonly runner: SearchRunner;
}

/** Returns the results in the order of the partitions. */
export function checkPartitions(
  partitions: readonly Partition[],
  model: AnyModel,
  options: ModelOptions,
): readonly PartitionResult[] {
  const results = new Map<Partition, PartitionResult>();
  const paused = new Map<Partition, Task>();
  let pausedSteps = 0;
  let isRefuted = false;
  let remaining = partitions;
  while (remaining.length > 0 && !isRefuted) {
    for (const partition of remaining) {
      const task = paused.get(partition) ?? startTask(partition, model, options);
      const { search, runner } = task;
      pausedSteps -= runner.steps;
      const mayPause = pausedSteps < MAX_PAUSED_STEPS || isRefuted;
      const status = runner.run(search, mayPause ? STEPS_PER_TURN : Number.POSITIVE_INFINITY);
      const valid = status === "paused" ? "unknown" : status === "reached-goal";
      results.set(partition, { ...partition, valid, blocked: search.blocked, steps: runner.steps });
      if (valid === false) isRefuted = true;
      if (status === "paused" && !runner.isStopped && !isRefuted) {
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
  return { partition, search, runner: new SearchRunner({ configurations, ...monitor }) };
}
