/**
 * A stateless model checker: runs a small scenario under every schedule within the bounds.
 *
 * The first schedule delivers all messages in order. Each new state that a run reaches offers alternative
 * choices, and each alternative becomes another run from the start. The search is breadth-first in the number
 * of deviations from the first schedule, so the first failure found needs the fewest.
 *
 * A run is pruned when it reaches a state that was visited before, since its successors are already covered.
 */

import { hasEndedInStorm } from "@gossip-glomers/challenges";
import { hasUnfiredFault, type RunOutcome, type TestOptions } from "@gossip-glomers/engine";
import { seconds } from "@gossip-glomers/simulator";
import { findFailureCause } from "../run/cause.ts";
import type { RunControls } from "../run/run-test.ts";
import type { ExploreLimits, ExploreProgress, ExploreResult } from "../run/worker-jobs.ts";
import { getScript } from "../shrink/changes.ts";
import { Schedule } from "./schedule.ts";
import { StateSet } from "./state-set.ts";

/** Timers may overtake messages until this long after the last operation. See `Bounds.horizon`. */
const HORIZON_AFTER_OPERATIONS_NS = seconds(2);

interface FinishedRun {
  readonly outcome: RunOutcome;
}

/** The run to explore. Its script gives the clients' operations. */
export interface ExploreTarget<Run> {
  readonly options: TestOptions;
  /**
   * Runs the test in this thread. Takes no abort signal, because each pruned run would leak a listener on the
   * signal.
   */
  runSchedule(hooks: ScheduleHooks): Promise<Run>;
}

/** The hooks through which a schedule observes and steers a run. */
export type ScheduleHooks = Required<Pick<RunControls, "trace" | "scheduler" | "ready">>;

/** Stops at the first failure. */
export async function explore<Run extends FinishedRun>(
  target: ExploreTarget<Run>,
  { steps, losses, budgetMs }: ExploreLimits,
  signal: AbortSignal,
  onProgress: (progress: ExploreProgress) => void,
): Promise<ExploreResult<Run>> {
  const deadline = performance.now() + budgetMs;
  const times = getScript(target.options).operations.map(({ at }) => at);
  const bounds = { steps, losses, horizon: Math.max(0, ...times) + HORIZON_AFTER_OPERATIONS_NS };
  const states = new StateSet();
  const queue: (readonly number[])[] = [[]];
  let runs = 0;
  let hasFiredFaults = false;
  // The loop also visits the schedules that it appends.
  for (const choices of queue) {
    // The search is breadth-first, so all schedules with fewer deviations than this one have been tried.
    const deviations = choices.filter((choice) => choice > 0).length - 1;
    onProgress({ states: states.count, runs });
    if (runs > 0 && (signal.aborted || performance.now() > deadline))
      return { states: states.count, runs, deviations, hasFiredFaults, failure: null };
    const schedule = new Schedule(choices, bounds, states);
    const result = await runSchedule(schedule, target);
    runs += 1;
    hasFiredFaults ||= !schedule.isPruned && !hasUnfiredFault(result.outcome);
    if (!schedule.isPruned && hasFailed(result, choices))
      return { states: states.count, runs, deviations, hasFiredFaults, failure: result };
    // Queue each alternative at each new state: the same run up to that step, and then a different choice.
    for (const { step, choices: count } of schedule.branches) {
      const defaults = Array.from({ length: step - choices.length }, () => 0);
      for (let other = 1; other < count; other += 1) queue.push([...choices, ...defaults, other]);
    }
  }
  return { states: states.count, runs, deviations: Number.POSITIVE_INFINITY, hasFiredFaults, failure: null };
}

async function runSchedule<Run>(schedule: Schedule, target: ExploreTarget<Run>): Promise<Run> {
  const ready = async (): Promise<void> => schedule.begin();
  return target.runSchedule({ trace: schedule, scheduler: schedule, ready });
}

function hasFailed({ outcome }: FinishedRun, choices: readonly number[]): boolean {
  // A non-default schedule delays or drops messages. Treat it as a run with faults, so that operations are
  // not required to succeed.
  return (
    findFailureCause(outcome, { mayBeUnavailable: choices.length > 0 }) !== null || hasEndedInStorm(outcome)
  );
}
