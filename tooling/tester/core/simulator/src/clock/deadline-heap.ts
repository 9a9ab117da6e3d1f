/** The priority queue behind timers and mailboxes. */
import type { Nanoseconds } from "@gossip-glomers/trace";

export interface Deadline {
  readonly at: Nanoseconds;
  /** Breaks ties between equal times. Must be unique within a heap. */
  readonly sequence: number;
}

/**
 * A binary min-heap (Williams 1964, "Algorithm 232: Heapsort"), ordered by time and then by `sequence`.
 *
 * Without the tie-break, the order of simultaneous items would depend on the rest of the heap, and a
 * simulation could not be replayed.
 */
export class DeadlineHeap<T extends Deadline> {
  #items: T[] = [];

  get size(): number {
    return this.#items.length;
  }

  /** Returns the earliest item without removing it. */
  peek(): T | undefined {
    return this.#items[0];
  }

  push(item: T): void {
    const items = this.#items;
    let hole = items.length;
    items.push(item);
    while (hole > 0) {
      const parentIndex = (hole - 1) >> 1;
      const parent = items[parentIndex];
      if (parent === undefined || isBefore(parent, item)) break;
      items[hole] = parent;
      hole = parentIndex;
    }
    items[hole] = item;
  }

  /** Removes the items that fail `keep`. Sorting restores the invariant, as a sorted array is a heap. */
  retain(keep: (item: T) => boolean): void {
    this.#items = this.#items.filter(keep).sort((a, b) => (isBefore(a, b) ? -1 : 1));
  }

  clear(): void {
    this.#items = [];
  }

  /** Removes and returns the earliest item, then sifts the last item down from the root. */
  pop(): T | undefined {
    const items = this.#items;
    const top = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return top;
    let hole = 0;
    for (;;) {
      let childIndex = 2 * hole + 1;
      let child = items[childIndex];
      if (child === undefined) break;
      const sibling = items[childIndex + 1];
      if (sibling !== undefined && isBefore(sibling, child)) {
        childIndex += 1;
        child = sibling;
      }
      if (isBefore(last, child)) break;
      items[hole] = child;
      hole = childIndex;
    }
    items[hole] = last;
    return top;
  }
}

function isBefore(a: Deadline, b: Deadline): boolean {
  return a.at < b.at || (a.at === b.at && a.sequence < b.sequence);
}
