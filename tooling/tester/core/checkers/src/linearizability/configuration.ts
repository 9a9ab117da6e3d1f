/** The states of the linearizability search, and the transitions between them. search.ts has the overview. */
import { type Entry, isBlindWrite, isEnabled, NIL, NONE } from "./entries.ts";
import type { Usage } from "./usage-counts.ts";

/**
 * A search state: the register's value, and which operations are linearized. It stores the operations that
 * remain, rather than those that are done.
 *
 * Invariants: every operation that was invoked before `deadline(configuration)` is counted by `invoked`, and
 * no operation in `pending` is both read-only and enabled.
 */
export interface Configuration<Op> {
  readonly value: number;
  /**
   * The number of operations invoked so far. Entries of `completed` at this index or later are not linearized
   * yet.
   */
  readonly invoked: number;
  /** The invoked operations that must still be linearized, in the order of their completions. */
  readonly pending: readonly Entry<Op>[];
  /**
   * Writes that were pending when another write W was linearized, in completion order. The search has two
   * choices for each: place it just before W, so that nobody saw its value, or linearize it later.
   */
  readonly optional: readonly Entry<Op>[];
  /** The indeterminate operations that are linearized. */
  readonly usage: Usage | null;
  /**
   * Whether the next operation must observe the value just written. True if the last operation was linearized
   * speculatively (rule 4 in search.ts).
   */
  readonly needsObserver: boolean;
  /** The operation that was linearized last. */
  readonly last: Entry<Op> | null;
}

/** Most lists of a long history are empty, so they share one array. */
const EMPTY: readonly never[] = [];

/** Returns the position of the next completion. Operations invoked after it cannot be linearized yet. */
export function deadline({
  pending,
  optional,
}: Pick<Configuration<unknown>, "pending" | "optional">): number {
  return Math.min(firstCompletion(pending), firstCompletion(optional));
}

export function initialConfiguration<Op>(completed: readonly Entry<Op>[]): Configuration<Op> {
  return advance(completed, {
    value: NIL,
    invoked: 0,
    pending: EMPTY,
    optional: EMPTY,
    usage: null,
    needsObserver: false,
    last: null,
  });
}

/** Linearizes an enabled operation that changes the register, and then all reads that this enables. */
export function linearize<Op>(
  completed: readonly Entry<Op>[],
  from: Configuration<Op>,
  entry: Entry<Op>,
  usage: Usage | null,
): Configuration<Op> {
  const value = entry.written;
  const hidesWrites = isBlindWrite(entry);
  let optional = from.optional.includes(entry)
    ? from.optional.filter((other) => other !== entry)
    : from.optional;
  let last = entry;
  const remaining: Entry<Op>[] = [];
  for (const other of from.pending) {
    if (other === entry) continue;
    if (other.written === NONE && isEnabled(other, value)) last = other;
    else if (hidesWrites && isBlindWrite(other)) optional = insert(optional, other);
    else remaining.push(other);
  }
  // Copy the array to drop its spare capacity, because the search retains many of these lists.
  const pending = remaining.length === 0 ? EMPTY : remaining.slice();
  const isSpeculative =
    !Number.isFinite(entry.completedAt) || (hidesWrites && entry.completedAt > deadline(from));
  const needsObserver = isSpeculative && last === entry;
  return advance(completed, { value, invoked: from.invoked, pending, optional, usage, needsObserver, last });
}

/** Discards the first optional write, treating it as overwritten before anyone saw it. */
export function dropOptionalWrite<Op>(
  completed: readonly Entry<Op>[],
  from: Configuration<Op>,
): Configuration<Op> {
  return advance(completed, { ...from, optional: from.optional.length > 1 ? from.optional.slice(1) : EMPTY });
}

/** Restores the invariants of `Configuration` by adding every operation invoked before the next deadline. */
function advance<Op>(completed: readonly Entry<Op>[], from: Configuration<Op>): Configuration<Op> {
  const { value, optional, usage, needsObserver } = from;
  let { invoked, pending, last } = from;
  let until = deadline(from);
  for (; invoked < completed.length; invoked++) {
    const entry = completed[invoked];
    if (entry === undefined || entry.invokedAt >= until) break;
    if (entry.written === NONE && isEnabled(entry, value)) {
      last = entry;
    } else {
      pending = insert(pending, entry);
      until = Math.min(until, entry.completedAt);
    }
  }
  return { value, invoked, pending, optional, usage, needsObserver, last };
}

function firstCompletion(entries: readonly Entry<unknown>[]): number {
  return entries[0]?.completedAt ?? Number.POSITIVE_INFINITY;
}

/** Returns a copy with one more entry, in the order of completions. */
function insert<Op>(entries: readonly Entry<Op>[], entry: Entry<Op>): readonly Entry<Op>[] {
  const position = entries.findLastIndex(({ completedAt }) => completedAt <= entry.completedAt) + 1;
  return entries.toSpliced(position, 0, entry);
}
