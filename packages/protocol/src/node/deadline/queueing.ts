/**
 * Bounds how long a client's request may have waited before it reached the node.
 *
 * Maelstrom delivers a node's messages from one thread, which sleeps through the latency of the message at
 * the head of the queue. A request that is sent meanwhile waits, while its client's timeout is already
 * running. This is head-of-line blocking, and at a latency of 1 s it takes up to 1 s of the client's 5.
 *
 * A request that has waited arrives right behind the message that blocked it, and the blocking began no earlier
 * than the previous arrival. That is all a node knows for certain. But on a fast network, a request can follow a
 * message by chance after a long silence, so the node also caps the wait with `latency-bound.ts`.
 */
import { LatencyBound } from "./latency-bound.ts";

/** Messages that arrive at most this far apart may have left the queue together. */
export const BURST_GAP_MS = 5;

export class QueueingBound {
  readonly #latency = new LatencyBound();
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
  #hasSampledBurst = false;
  #hasCalled = false;

  /** Returns the longest wait that the node's own calls do not rule out, given the result of `recordArrival`. */
  findWorstWaitMs(blockedMs: number): number {
    return Math.min(blockedMs, this.#latency.worstCaseMs);
  }

  /** Records a message's arrival, and returns how long the message may have been blocked in the queue. */
  recordArrival(src: string, isFromClient: boolean, now: number): number {
    const gapMs = now - this.#lastArrivalAt;
    this.#lastArrivalAt = now;
    if (gapMs > BURST_GAP_MS) {
      // A client's message has no latency, so it blocks nothing.
      this.#blockedMs = isFromClient ? 0 : gapMs;
      this.#answeredClients.clear();
      this.#hasSampledBurst = false;
    }
    return this.#answeredClients.has(src) ? 0 : this.#blockedMs;
  }

  recordReply(dest: string): void {
    if (this.#blockedMs > 0) this.#answeredClients.add(dest);
  }

  recordCall(): void {
    this.#hasCalled = true;
  }

  /** Samples one reply per burst. Replies that were blocked together would make the latency look constant. */
  recordRoundTrip(rttMs: number): void {
    if (this.#hasSampledBurst) return;
    this.#hasSampledBurst = true;
    this.#latency.addSample(rttMs);
  }

  /**
   * Returns the longest time that may have passed since a request was sent.
   * @param blockedMs the result of `recordArrival`
   * @param elapsedMs the time since the request arrived
   */
  estimateAgeMs(blockedMs: number, elapsedMs: number): number {
    // While few calls have been answered, the network may be as slow as this request.
    const mayBeSlow = this.#hasCalled && !this.#latency.isReliable;
    const maxLatencyMs = Math.max(this.#latency.maxLatencyMs, mayBeSlow ? elapsedMs : 0);
    return elapsedMs + Math.min(blockedMs, maxLatencyMs);
  }
}
