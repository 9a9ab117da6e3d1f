/**
 * Reads the slots that a node has missed, in few round trips.
 *
 * One read per round trip would never catch up with a busy writer. So a node reads a *window* of slots in
 * parallel, which is twice as large as the number of slots that the previous window found. The size carries over
 * to the next catch-up, because a node that is cut off from a busy peer falls behind at a steady rate.
 *
 * If the windows keep coming back full, the backlog may be of any length. The node then also probes at doubling
 * distances, which is an exponential search, and looks for a snapshot.
 */
import type { Deadline } from "@gossip-glomers/kv-client";
import { type Node, RpcError } from "@gossip-glomers/protocol";

interface SlotReader {
  /** The number of slots delivered. */
  getLength(): number;
  /** The number of slots that are known to be decided, including those that have not been delivered. */
  getDecidedCount(): number;
  /** The size of the slot that was read last. */
  getSlotChars(): number;
  /** Reads a slot, and resolves to whether it is decided. */
  fetch(index: number): Promise<boolean>;
  skipAhead(): Promise<void>;
}

const MIN_WINDOW_SLOTS = 2;

/** Shorter backlogs are common in a partition, and probes would cost more reads than the backlog itself. */
const LOOK_AHEAD_WINDOW_SLOTS = 8;

/** Bounds the parallel reads. */
export const MAX_WINDOW_SLOTS = 1_024;

/** Bounds the size of a window, or its last reads would time out and be repeated. */
const MAX_WINDOW_CHARS = 2 ** 22;

export class Backlog {
  readonly #node: Node;
  readonly #reader: SlotReader;
  /** The pending `#readWindow` call, if any. Concurrent callers share it, so the node reads the backlog once. */
  #window: Promise<boolean> | undefined;
  #windowSize = MIN_WINDOW_SLOTS;
  #wasWindowFull = false;

  constructor(node: Node, reader: SlotReader) {
    this.#node = node;
    this.#reader = reader;
  }

  /**
   * Waits for the reads that are in flight now. They may miss a slot that was decided before this call.
   * It never rejects.
   */
  settleEarlierReads(): Promise<unknown> {
    return Promise.allSettled([this.#window]);
  }

  /**
   * Reads windows until one reaches past the last slot.
   * @throws {RpcError} a timeout at the deadline. The window in flight then continues in the background.
   */
  async read(deadline: Deadline, earlierReads: Promise<unknown>): Promise<void> {
    await this.#waitUntil(deadline, earlierReads);
    for (;;) {
      this.#window ??= this.#readWindow().finally(() => {
        this.#window = undefined;
      });
      const hasReachedEnd = await this.#waitUntil(deadline, this.#window);
      if (hasReachedEnd) return;
    }
  }

  /** Resolves to true if a slot in the window is still undecided. */
  async #readWindow(): Promise<boolean> {
    const start = this.#reader.getLength();
    const reads = Array.from({ length: this.#windowSize }, (_, step) => this.#reader.fetch(start + step));
    const isFarBehind = this.#wasWindowFull && this.#windowSize >= LOOK_AHEAD_WINDOW_SLOTS;
    const lookAheads = isFarBehind ? [this.#reader.skipAhead(), ...this.#probeBeyondWindow(start)] : [];
    // Whatever lies past the end is not awaited below, so its errors need a handler.
    void Promise.allSettled([...reads, ...lookAheads]);

    const isFull = await areAllTrue(reads);
    // A failed probe or snapshot only leaves more slots to read.
    if (isFull) await Promise.allSettled(lookAheads);
    const foundCount = this.#reader.getDecidedCount() - start;
    const maxSize = Math.min(MAX_WINDOW_SLOTS, Math.floor(MAX_WINDOW_CHARS / this.#reader.getSlotChars()));
    this.#windowSize = Math.max(Math.min(2 * foundCount, maxSize), MIN_WINDOW_SLOTS);
    this.#wasWindowFull = isFull;
    return !isFull;
  }

  #probeBeyondWindow(start: number): Promise<boolean>[] {
    const probes: Promise<boolean>[] = [];
    for (let distance = 2 * this.#windowSize; distance < MAX_WINDOW_SLOTS; distance *= 2) {
      probes.push(this.#reader.fetch(start + distance));
    }
    return probes;
  }

  #waitUntil<Result>(deadline: Deadline, work: Promise<Result>): Promise<Result> {
    return this.#node.withTimeout(deadline.leftMs, work, () =>
      RpcError.timeout("the node did not catch up with lin-kv in time"),
    );
  }
}

/** Resolves at the first false result, without waiting for the later ones. */
async function areAllTrue(results: readonly Promise<boolean>[]): Promise<boolean> {
  for (const result of results) {
    if (!(await result)) return false;
  }
  return true;
}
