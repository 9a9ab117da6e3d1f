/**
 * Measures how many operations succeeded in a run. A cluster that serves no requests gives no wrong answers,
 * so its run proves nothing.
 */
import type { RunOutcome, Workload } from "@gossip-glomers/engine";
import { isInForce, listFaults, type Operation } from "@gossip-glomers/trace";

export interface SuccessCount {
  readonly attempted: number;
  /** Includes expected errors, such as a cas that fails because the value differs. */
  readonly succeeded: number;
}

/**
 * A run's success counts. They exclude the final phase, because it runs without faults or the configured
 * latency.
 */
export interface Availability {
  readonly mainPhase: SuccessCount;
  /** The operations that ended while a fault was in force. */
  readonly duringFaults: SuccessCount;
}

/**
 * A run counts as *dead* below this success rate. Even a cluster that does not work completes a few
 * operations, for example before the first fault.
 */
const MIN_LIVE_SHARE = 0.1;

/** Returns null for a run that crashed. */
export function measureAvailability(
  outcome: RunOutcome,
  { isAnswer, isRefusal }: Workload,
): Availability | null {
  if (outcome.kind === "crashed") return null;
  const { run } = outcome.judged;
  const faults = listFaults(run);
  const hasSucceeded = (op: Operation): boolean =>
    op.type === "ok" || isAnswer?.(op) === true || isRefusal?.(op) === true;
  const count = (ops: readonly Operation[]): SuccessCount => ({
    attempted: ops.length,
    succeeded: ops.filter(hasSucceeded).length,
  });
  const completions = run.history.filter(
    ({ type, process, final }) => type !== "invoke" && process !== "nemesis" && final !== true,
  );
  const duringFaults = completions.filter(({ time }) => faults.some((fault) => isInForce(fault, time)));
  return { mainPhase: count(completions), duringFaults: count(duringFaults) };
}

export function isDead({ mainPhase }: Availability): boolean {
  return mainPhase.succeeded < MIN_LIVE_SHARE * mainPhase.attempted;
}
