/**
 * Skips the start of a history while it has only one possible linearization.
 *
 * The search prints and keeps every state, so that it can recognise one that it has visited. If the states
 * grow, as in a queue or a log, that takes quadratic time and memory. But while no operations overlap and the
 * model has no choice, there is only one path, so no state needs to be compared or kept.
 */
import type { AnyModel, ModelEntry } from "./partitions.ts";
import { StateMachine } from "./state-machine.ts";
import { freezeDeeply } from "./values.ts";

/** At least this many operations of the prefix are left to the search, so that a report can show them. */
const KEPT_OPS = 50;

export interface SkippedPrefix {
  /** The number of skipped operations. */
  readonly count: number;
  /** The model's state after them. */
  readonly state: unknown;
}

/** @param entries in the order of their invocations */
export function skipForcedPrefix(model: AnyModel, entries: readonly ModelEntry[]): SkippedPrefix {
  const machine = new StateMachine(model);
  let state = machine.initial.value;
  let latest: SkippedPrefix = { count: 0, state };
  let previous = latest;
  for (const [position, entry] of entries.entries()) {
    const nextInvocation = entries[position + 1]?.invokedAt ?? Number.POSITIVE_INFINITY;
    const isAlone = entry.completedAt < nextInvocation;
    const next = isAlone ? machine.findOnlySuccessor(state, entry) : null;
    if (next === null) break;
    state = next.value;
    const count = position + 1;
    if (count % KEPT_OPS === 0) {
      previous = latest;
      // Freeze the state, so that a later step that mutates its argument throws instead of corrupting it.
      latest = { count, state: freezeDeeply(state) };
    }
  }
  return previous;
}
