/**
 * Finds the few operations that make a history unlinearizable.
 *
 * Simply deleting operations is unsound for an arbitrary model: without its write, a correct read looks
 * wrong. So operations outside the witness become optional instead: the search may linearize or omit each
 * one. If it still finds no valid order, the witness is contradictory regardless of which other operations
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
/** All searches of one attempt get this many steps together. */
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
   * How many earlier operations the witness assumes to have happened as recorded. Normally 0, because they
   * are all optional. For a model such as a queue or a log, making them all optional can create too many
   * states.
   */
  readonly assumedCount: number;
}

/** @param blocked the history is linearizable until this operation completes */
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
 * Ranks an operation as a witness for `blocked`; lower is better. Prefers operations that completed before
 * `blocked` began, and then updates, which explain a state better than reads do.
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

/** Whether the history is unlinearizable if only these candidates are required. Null if undecided. */
type Trial = (required: readonly ModelEntry[]) => boolean | null;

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
function minimize(candidates: readonly ModelEntry[], runTrial: Trial): readonly ModelEntry[] | null {
  const needed: ModelEntry[] = [];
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
