/**
 * The pending timers of a clock, in a heap with lazy deletion.
 *
 * Most timers are request timeouts, which are cancelled when the reply arrives. Removing each one would need
 * a search. Leaving them until they expire would fill the heap with thousands, which slows it down and
 * burdens the garbage collector. So the heap is compacted once more than half of its entries are cancelled.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Scheduled } from "./clock.ts";
import { type Deadline, DeadlineHeap } from "./deadline-heap.ts";

/**
 * Compact the heap only once cancelled timers outnumber pending timers by more than this. Small heaps are
 * then never compacted.
 */
const COMPACTION_SLACK = 64;

class QueuedTimer implements Deadline, Scheduled {
  readonly at: Nanoseconds;
  readonly sequence: number;
  #callback: (() => void) | null;
  readonly #queue: TimerQueue;

  constructor(at: Nanoseconds, sequence: number, callback: () => void, queue: TimerQueue) {
    this.at = at;
    this.sequence = sequence;
    this.#callback = callback;
    this.#queue = queue;
  }

  get isPending(): boolean {
    return this.#callback !== null;
  }

  /** Returns the callback the first time, and null from then on. */
  takeCallback(): (() => void) | null {
    const callback = this.#callback;
    this.#callback = null;
    return callback;
  }

  cancel(): void {
    if (this.takeCallback() !== null) this.#queue.recordCancellation();
  }
}

export class TimerQueue {
  readonly #heap = new DeadlineHeap<QueuedTimer>();
  readonly #onEmpty: () => void;
  #nextSequence = 0;
  #pendingCount = 0;

  /** @param onEmpty - called when the last pending timer is cancelled */
  constructor(onEmpty: () => void = () => {}) {
    this.#onEmpty = onEmpty;
  }

  /** The number of heap entries, including cancelled timers that have not been removed yet. */
  get size(): number {
    return this.#heap.size;
  }

  /** The sequence number of the next timer. All timers added so far have smaller ones. */
  get nextSequence(): number {
    return this.#nextSequence;
  }

  add(at: Nanoseconds, callback: () => void): Scheduled {
    const timer = new QueuedTimer(at, this.#nextSequence++, callback, this);
    this.#heap.push(timer);
    this.#pendingCount += 1;
    return timer;
  }

  /** Returns the earliest pending timer without removing it. */
  peek(): Deadline | undefined {
    for (;;) {
      const timer = this.#heap.peek();
      if (timer === undefined || timer.isPending) return timer;
      this.#heap.pop();
    }
  }

  /** Removes the earliest pending timer and returns its callback, or null if the queue is empty. */
  takeCallback(): (() => void) | null {
    if (this.peek() === undefined) return null;
    this.#pendingCount -= 1;
    return this.#heap.pop()?.takeCallback() ?? null;
  }

  /** Accounts for a cancelled timer. Only `QueuedTimer.cancel` may call this. */
  recordCancellation(): void {
    this.#pendingCount -= 1;
    if (this.#pendingCount === 0) {
      this.#heap.clear();
      this.#onEmpty();
    } else if (this.#heap.size > 2 * this.#pendingCount + COMPACTION_SLACK) {
      this.#heap.retain((timer) => timer.isPending);
    }
  }
}
