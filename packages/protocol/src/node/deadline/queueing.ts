/**
 * Bounds how long a client's request may have waited before it reached the node.
 *
 * Maelstrom delivers a node's messages from one thread, which sleeps through the latency of the message at
 * the head of the queue. A request that is sent meanwhile waits, while its client's timeout is already
 * running. This is head-of-line blocking, and at a latency of 1 s it takes up to 1 s of the client's 5.
 *
 * A request that has waited arrives right behind the message that blocked it. The blocking began no earlier
 * than the previous arrival, and lasted no longer than the network's latency.
 */
import { isClient } from "./client-timeout.ts";

/** Messages that arrive at most this far apart may have left the queue together. */
const BURST_GAP_MS = 5;

export class QueueingBound {
  #lastArrivalAt = Number.NEGATIVE_INFINITY;
  /**
   * How long the current burst of arrivals may have been blocked. This is the idle time before the burst, or
   * 0 if the burst began with a client's message.
   */
  #blockedMs = 0;
  /**
   * The clients that got a reply during the burst. They sent their next request only after that reply, so the
   * request cannot have been blocked.
   */
  readonly #answeredClients = new Set<string>();
  #minRttMs: number | undefined;

  /** Records a message's arrival, and returns how long the message may have been blocked in the queue. */
  recordArrival(src: string, now: number): number {
    const gapMs = now - this.#lastArrivalAt;
    this.#lastArrivalAt = now;
    if (gapMs > BURST_GAP_MS) {
      // A client's message has no latency, so it blocks nothing.
      this.#blockedMs = isClient(src) ? 0 : gapMs;
      this.#answeredClients.clear();
    }
    return this.#answeredClients.has(src) ? 0 : this.#blockedMs;
  }

  recordReply(dest: string): void {
    if (this.#blockedMs > 0) this.#answeredClients.add(dest);
  }

  /** Only the fastest round trip counts. The others may include time that the receiver took to reply. */
  recordRoundTrip(rttMs: number): void {
    this.#minRttMs = Math.min(rttMs, this.#minRttMs ?? rttMs);
  }

  /**
   * Caps `blockedMs`, the result of `recordArrival`, at the one-way network latency. Returns 0 until a round
   * trip has been measured.
   */
  limitToLatency(blockedMs: number): number {
    return Math.min(blockedMs, (this.#minRttMs ?? 0) / 2);
  }
}
