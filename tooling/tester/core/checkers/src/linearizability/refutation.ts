/**
 * Finds observations that no order can explain, in O(n log n) and without a search.
 *
 * Suppose an operation observed the value v. The operation is refuted in two cases:
 *
 * - No write of v began before the operation completed.
 * - v was certainly overwritten. Another write began after all writes of v had completed, and it completed
 *   before the operation began.
 *
 * Compare Gibbons and Korach, "Testing shared memories", 1997.
 */
import { countBefore } from "@gossip-glomers/trace";
import { type EncodedHistory, type Entry, NIL, NONE } from "./entries.ts";

/**
 * Returns the refuted operation with the earliest completion, or null if there is none. A history without
 * refuted operations may still violate linearizability.
 */
export function findRefutedOp<Op>({ completed, indeterminate }: EncodedHistory<Op>): Entry<Op> | null {
  const completedWrites = completed.filter(({ written }) => written !== NONE);
  const writes = [...completedWrites, ...indeterminate].sort((a, b) => a.invokedAt - b.invokedAt);

  // `lastWriteEnd.get(v).before(t)` looks at the writes of v that started before time t. It returns their
  // latest completion time.
  const lastWriteEnd = new Map<number, RunningMaximum>();
  for (const { written, invokedAt, completedAt } of writes) {
    const ends = lastWriteEnd.getOrInsertComputed(written, () => new RunningMaximum());
    ends.add(invokedAt, completedAt);
  }
  // `lastWriteStart.before(t)` looks at the writes that completed before time t. It returns their latest
  // start time.
  const lastWriteStart = new RunningMaximum();
  for (const { invokedAt, completedAt } of completedWrites.sort((a, b) => a.completedAt - b.completedAt)) {
    lastWriteStart.add(completedAt, invokedAt);
  }

  let first: Entry<Op> | null = null;
  for (const entry of completed) {
    if (first !== null && entry.invokedAt > first.completedAt) break;
    if (entry.expected === NONE) continue;
    const writtenUntil = lastWriteEnd.get(entry.expected)?.before(entry.completedAt) ?? NEVER;
    const isUnwritten = writtenUntil === NEVER && entry.expected !== NIL;
    const isOverwritten = lastWriteStart.before(entry.invokedAt) > writtenUntil;
    if (!isUnwritten && !isOverwritten) continue;
    if (first === null || entry.completedAt < first.completedAt) first = entry;
  }
  return first;
}

const NEVER = Number.NEGATIVE_INFINITY;

/** Stores timestamped numbers. `before(t)` returns the largest number recorded before time t. */
class RunningMaximum {
  readonly #times: number[] = [];
  readonly #maxima: number[] = [];

  /** Times must be added in ascending order. */
  add(time: number, value: number): void {
    if (value <= (this.#maxima.at(-1) ?? NEVER)) return;
    this.#times.push(time);
    this.#maxima.push(value);
  }

  before(time: number): number {
    const count = countBefore(this.#times, identity, time);
    return count === 0 ? NEVER : (this.#maxima[count - 1] ?? NEVER);
  }
}

function identity(time: number): number {
  return time;
}
