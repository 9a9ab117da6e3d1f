/** Decides how much a command may spend on shrinking. */
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";

/**
 * If `events` is set, it limits the search, which makes the result the same on every machine. `ms` is then
 * only a backstop.
 */
export interface Budget {
  readonly ms: number;
  readonly events?: number;
}

export const REAL_TIME_SECONDS = 120;

/**
 * Chosen with `cli/bench/systems.ts --shrink`. JavaScript nodes take up to half a minute for this many
 * events.
 */
const MAX_EVENTS = 600_000;

/**
 * A time limit for a search that is slow despite few events. It is high enough that a merely busy machine
 * does not reach it.
 */
const BACKSTOP_SECONDS = 300;

/**
 * Each step after the search, such as `harden`, gets this fraction of the events as an extra budget, because
 * the search may have used them all.
 */
const HARDENING_FRACTION = 0.1;

/**
 * @param seconds - the value of `--budget`, or null for the default
 * @param failureCount - the number of failures that share the budget equally
 */
export function chooseBudget(subject: TestSubject, seconds: number | null, failureCount = 1): Budget {
  if (seconds !== null || subject.kind === "bin")
    return { ms: ((seconds ?? REAL_TIME_SECONDS) * 1000) / failureCount };
  // Slower languages get fewer events. `runtime.budget.messages` is the traffic that the runtime simulates in
  // 30 s. A message causes two events, so this allows half of that traffic, and leaves the rest of the time
  // for judging the runs.
  const events =
    subject.kind === "module" ? Math.min(MAX_EVENTS, subject.runtime.budget.messages) : MAX_EVENTS;
  return { ms: (BACKSTOP_SECONDS * 1000) / failureCount, events: events / failureCount };
}

/** Returns the budget for a step after the search. It gets no extra time, because `--budget` is a limit. */
export function chooseHardeningBudget({ events }: Budget, remainingMs: number): Budget {
  if (events === undefined) return { ms: remainingMs };
  return { ms: remainingMs, events: events * HARDENING_FRACTION };
}
