/**
 * A register's indeterminate (`:info`) operations, grouped by effect and indexed by the value they expect.
 */
import { type Entry, NONE } from "./entries.ts";
import { type Usage, UsageCounts } from "./usage-counts.ts";

interface Group<Op> {
  readonly id: number;
  readonly entries: readonly Entry<Op>[];
}

/**
 * Tracks which indeterminate operations are still unused. Call `select` with a search path's usage before
 * querying.
 */
export class IndeterminatePool<Op> extends UsageCounts {
  readonly #groups: readonly Group<Op>[];
  readonly #groupOf = new Map<Entry<Op>, number>();
  /** Maps each expected value to its groups. Writes expect no value, so their key is `NONE`. */
  readonly #byExpected: ReadonlyMap<number | undefined, readonly Group<Op>[]>;

  /** @param entries in the order of their invocations */
  constructor(entries: readonly Entry<Op>[]) {
    const byEffect = Map.groupBy(entries, ({ expected, written }) => `${expected} ${written}`);
    super(byEffect.size);
    this.#groups = [...byEffect.values()].map((members, id) => ({ id, entries: members }));
    for (const group of this.#groups) {
      for (const entry of group.entries) this.#groupOf.set(entry, group.id);
    }
    this.#byExpected = Map.groupBy(this.#groups, (group) => group.entries[0]?.expected);
  }

  /** Returns the usage last passed to `select`, with `entry` also counted as used. */
  use(entry: Entry<Op>): Usage {
    return this.plusOne(this.#groupOf.get(entry) ?? 0);
  }

  /**
   * Looks at the groups whose expected value is `expected`, and returns each group's next unused operation.
   * Omits operations invoked at or after `time`.
   */
  available(expected: number, time: number): Entry<Op>[] {
    const entries: Entry<Op>[] = [];
    for (const group of this.#byExpected.get(expected) ?? []) {
      // Groups are in the order of their first invocations.
      if ((group.entries[0]?.invokedAt ?? time) >= time) break;
      const entry = group.entries[this.countOf(group.id)];
      if (entry !== undefined && entry.invokedAt < time) entries.push(entry);
    }
    return entries;
  }

  /** Whether any indeterminate cas, used or not, expects the value. */
  hasCasFrom(value: number): boolean {
    return value !== NONE && this.#byExpected.has(value);
  }

  unused(): Entry<Op>[] {
    return this.#groups.flatMap(({ id, entries }) => entries.slice(this.countOf(id)));
  }
}
