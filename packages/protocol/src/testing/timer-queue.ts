/**
 * A binary min-heap of timers, ordered by due time and then by the order in which they were added. Nodes that
 * forward a request in a loop set a million timers, which a sorted array could not insert in reasonable time.
 */

export interface QueuedTimer {
  readonly at: number;
  readonly sequence: number;
  /** Undefined once the timer is cancelled. It stays in the heap until it reaches the top. */
  callback: (() => void) | undefined;
}

export class TimerQueue {
  readonly #heap: QueuedTimer[] = [];
  #addedCount = 0;

  add(at: number, callback: () => void): QueuedTimer {
    const timer = { at, sequence: this.#addedCount++, callback };
    let index = this.#heap.length;
    while (index > 0) {
      const parentIndex = Math.floor((index - 1) / 2);
      const parent = this.#heap[parentIndex];
      if (parent === undefined || isEarlier(parent, timer)) break;
      this.#heap[index] = parent;
      index = parentIndex;
    }
    this.#heap[index] = timer;
    return timer;
  }

  /** Returns the earliest timer that has not been cancelled. */
  peek(): QueuedTimer | undefined {
    while (this.#heap.length > 0 && this.#heap[0]?.callback === undefined) this.removeFirst();
    return this.#heap[0];
  }

  removeFirst(): void {
    const last = this.#heap.pop();
    if (last === undefined || this.#heap.length === 0) return;
    let index = 0;
    for (;;) {
      const childIndex = this.#findEarlierChild(index);
      const child = this.#heap[childIndex];
      if (child === undefined || isEarlier(last, child)) break;
      this.#heap[index] = child;
      index = childIndex;
    }
    this.#heap[index] = last;
  }

  #findEarlierChild(index: number): number {
    const leftIndex = 2 * index + 1;
    const left = this.#heap[leftIndex];
    const right = this.#heap[leftIndex + 1];
    return left !== undefined && right !== undefined && isEarlier(right, left) ? leftIndex + 1 : leftIndex;
  }
}

function isEarlier(a: QueuedTimer, b: QueuedTimer): boolean {
  return a.at === b.at ? a.sequence < b.sequence : a.at < b.at;
}
