/**
 * Finds the few operations that make a history unlinearizable.
 *
 * These operations form the witness. We cannot simply delete the others for an arbitrary model: deleting a
 * write makes a correct read look wrong. Instead we make them optional, so the search may linearize or omit
 * each one. If the search still finds no valid order, the witness is contradictory whichever other operations
 * took effect.
 */
import { SearchRunner } from "../linearizability/search-runner.ts";
import { ModelError } from "./model-error.ts";
import type { AnyModel, ModelEntry } from "./partitions.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";

/** One search gets this many steps, plus `TRIAL_STEPS_PER_OP` for each operation. */
const TRIAL_STEPS = 20_000;
const TRIAL_STEPS_PER_OP = 20;
/** The total step budget for all searches in one attempt to find a witness. */
const ATTEMPT_STEPS = 500_000;

/**
 * If the first attempt of `findWitness` exceeds its budget, the retry makes only this many recent operations
 * optional.
 */
const WINDOW_OPS = 10;

export interface ModelWitness {
  /**
   * The operations, in invocation order. The set is minimal: making any member optional removes the
   * contradiction.
   */
  readonly entries: readonly ModelEntry[];
  /**
   * The number of earlier operations that must have happened as recorded for the witness to hold. Normally 0,
   * because we make all earlier operations optional. For a queue or a log, that can create too many states,
   * so some stay required.
   */
  readonly assumedCount: number;
}

/** @param blocked the first operation whose completion makes the history unlinearizable */
export function findWitness(
  model: AnyModel,
  entries: readonly ModelEntry[],
  blocked: ModelEntry,
): ModelWitness {
  const relevant = entries.filter(({ invokedAt }) => invokedAt < blocked.completedAt);
  const newestFirst = relevant
    .filter(({ completedAt }) => completedAt < blocked.completedAt)
    .sort((a, b) => b.completedAt - a.completedAt);
  // First try making every earlier operation optional. If that exceeds the budget, try only the last
  // `WINDOW_OPS`, and keep the rest required.
  const candidateCounts = new Set([newestFirst.length, Math.min(WINDOW_OPS, newestFirst.length)]);
  for (const count of candidateCounts) {
    const assumed = newestFirst.slice(count);
    const candidates = newestFirst
      .slice(0, count)
      .sort((a, b) => rankPartner(a, blocked) - rankPartner(b, blocked));
    const needed = minimize(candidates, createTrial(model, relevant, blocked, assumed));
    if (needed === null) continue;
    const witness = [...needed, blocked].sort((a, b) => a.invokedAt - b.invokedAt);
    return { entries: witness, assumedCount: assumed.length };
  }
  return { entries: [blocked], assumedCount: newestFirst.length };
}

/**
 * Ranks a candidate for the witness; lower is better. Operations that completed before `blocked` began come
 * first. In a tie, updates win, because they explain a state better than reads do.
 */
function rankPartner({ completedAt, isReadOnly }: ModelEntry, blocked: ModelEntry): number {
  const overlapPenalty = completedAt > blocked.invokedAt ? 2 : 0;
  return overlapPenalty + Number(isReadOnly);
}

/** Whether a short search proves that the history is unlinearizable by the time `blocked` completes. */
export function isContradictory(
  model: AnyModel,
  entries: readonly ModelEntry[],
  blocked: ModelEntry,
): boolean {
  return createTrial(model, entries, blocked, entries)([]) === true;
}

/**
 * Runs a search in which all other candidates are optional. Returns true if the history is still
 * unlinearizable, or null if undecided.
 */
type Trial<Entry = ModelEntry> = (required: readonly Entry[]) => boolean | null;

function createTrial(
  model: AnyModel,
  entries: readonly ModelEntry[],
  blocked: ModelEntry,
  assumed: readonly ModelEntry[],
): Trial {
  const runner = new SearchRunner({ configurations: ATTEMPT_STEPS });
  return (candidates) => {
    const required = new Set([blocked, ...assumed, ...candidates]);
    // Drop optional reads, which constrain nothing.
    const relaxed = entries
      .filter((entry) => required.has(entry) || !entry.isReadOnly)
      .map((entry) => (required.has(entry) ? entry : { ...entry, isOptional: true }));
    try {
      const search = new ModelSearch(new StateMachine(model), relaxed, blocked.completedAt + 1);
      const status = runner.run(search, TRIAL_STEPS + TRIAL_STEPS_PER_OP * entries.length);
      if (status === "paused") return null;
      return status === "exhausted";
    } catch (error) {
      // The model threw in a state that the real history never reaches. The verdict stands, and only this
      // trial is undecided.
      if (error instanceof ModelError) return null;
      throw error;
    }
  };
}

/**
 * Returns a minimal contradictory subset, preferring early candidates. Returns null if a trial is undecided.
 *
 * Each iteration finds the shortest contradictory prefix and keeps its last element. That element is needed,
 * because the prefix has no contradiction without it.
 */
export function minimize<Entry>(
  candidates: readonly Entry[],
  runTrial: Trial<Entry>,
): readonly Entry[] | null {
  const needed: Entry[] = [];
  let longest = candidates.length;
  for (;;) {
    // Invariant: adding the first `longest` candidates to `needed` gives a contradiction. Adding fewer than
    // `shortest` does not.
    let shortest = 0;
    while (shortest < longest) {
      // Use exponential search, because a short prefix is usually enough: double the length, but never go
      // past the midpoint of the remaining range.
      const length = Math.min(2 * shortest, Math.floor((shortest + longest) / 2));
      const result = runTrial([...needed, ...candidates.slice(0, length)]);
      if (result === null) return null;
      if (result) longest = length;
      else shortest = length + 1;
    }
    // If the shortest prefix is empty, `needed` is contradictory by itself.
    const last = candidates[longest - 1];
    if (last === undefined) return needed;
    longest--;
    needed.push(last);
  }
}
