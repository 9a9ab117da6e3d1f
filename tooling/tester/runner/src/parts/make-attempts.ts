/**
 * The retry loop for runs on our simulator and on Maelstrom. After each attempt, the challenges' rules
 * decide whether to retry.
 */
import {
  type Attempt,
  type Attempts,
  type Conditions,
  nameRun,
  type RetryCause,
  type RunName,
  type Settlement,
  settle,
} from "@gossip-glomers/challenges";

/** A retry that the rules request. */
export interface Repeat<A extends Attempt> {
  readonly cause: RetryCause;
  readonly conditions: Conditions;
  /** The attempt that currently decides the result. */
  readonly failed: A;
}

/**
 * Retries for as long as the rules request it. After an interruption, the returned `counted` attempt may be
 * incomplete.
 */
export async function makeAttempts<A extends Attempt>(
  first: A,
  repeat: (request: Repeat<A>) => Promise<A>,
  signal: AbortSignal,
): Promise<Settlement<A>> {
  let attempts: Attempts<A> = [first];
  for (;;) {
    const settlement = settle(attempts);
    const { next, counted } = settlement;
    if (next === null || signal.aborted) return settlement;
    attempts = [...attempts, await repeat({ ...next, failed: counted })];
  }
}

/** Returns the notice for a retry that must wait until the other parts have ended. */
export function describeRepeatAlone(run: RunName, cause: RetryCause): string {
  const circumstance = cause === "load" ? "The machine was too busy for" : "Other parts ran in parallel with";
  return `${circumstance} the ${nameRun(run)}. Rerunning it alone.`;
}
