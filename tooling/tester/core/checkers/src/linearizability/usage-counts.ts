/**
 * Tracks which indeterminate (`:info`) operations a path of a search has linearized.
 *
 * These operations never expire, so two with the same effect are interchangeable once both have been invoked.
 * They are grouped by effect and used in the order of their invocations. A path's state is then one count per
 * group instead of a subset.
 */

/** An immutable list of used operations, newest first. Paths with a common prefix share a tail. */
export interface Usage {
  readonly group: number;
  /** How many operations of the group this list contains. */
  readonly count: number;
  readonly length: number;
  readonly previous: Usage | null;
}

/** Provides the per-group counts of a `Usage` list. Call `select` first to choose the list to query. */
export class UsageCounts {
  /** The selected usage as a stack, oldest first. */
  readonly #path: Usage[] = [];
  readonly #counts: Int32Array;

  constructor(groupCount: number) {
    this.#counts = new Int32Array(groupCount);
  }

  /**
   * Selects the usage to query. The cost is proportional to the difference from the previous usage, which is
   * small when backtracking.
   */
  select(usage: Usage | null): void {
    if (usage === (this.#path.at(-1) ?? null)) return;
    const added: Usage[] = [];
    let shared = usage;
    while (shared !== null && !this.#isOnPath(shared)) {
      added.push(shared);
      shared = shared.previous;
    }
    const removed = this.#path.splice(shared?.length ?? 0);
    for (const { group, count } of removed.reverse()) this.#counts[group] = count - 1;
    for (const node of added.reverse()) {
      this.#path.push(node);
      this.#counts[node.group] = node.count;
    }
  }

  countOf(group: number): number {
    return this.#counts[group] ?? 0;
  }

  /** Returns the selected usage plus the next operation of a group. */
  plusOne(group: number): Usage {
    const count = this.countOf(group) + 1;
    return { group, count, length: this.#path.length + 1, previous: this.#path.at(-1) ?? null };
  }

  /** Whether the selected usage contains every operation of `usage`. */
  includes(usage: Usage | null): boolean {
    if (usage !== null && usage.length > this.#path.length) return false;
    for (let node = usage; node !== null && !this.#isOnPath(node); node = node.previous) {
      if (node.count > this.countOf(node.group)) return false;
    }
    return true;
  }

  #isOnPath(node: Usage): boolean {
    return this.#path[node.length - 1] === node;
  }
}
