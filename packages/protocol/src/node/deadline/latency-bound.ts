/**
 * Estimates the longest one-way latency of the network, from the round trips of a node's calls.
 *
 * The model is a fixed delay plus an exponentially distributed one. The fastest round trip shows the fixed
 * part, and the mean shows how much comes on top. If latency is constant, the bound is therefore the latency
 * itself. If it varies, the bound is many times the mean, because a slow message is the likeliest to block others.
 */

/** A round trip has two random delays, so this is 20 times their mean. An exponential delay never gets that long. */
const EXCESS_FACTOR = 10;

/**
 * The bound never exceeds this multiple of the slowest round trip. A round trip includes the receiver's time to
 * reply, so without this limit, one call to a slow handler would make a fast network look slower than a timeout.
 */
const SLOWEST_RTT_FACTOR = 2;

/** Fewer round trips may be equal by chance, so they do not show a fixed delay. */
const MIN_SAMPLES = 3;

/** Three round trips can still be alike by chance. Ruling out a long delay takes more of them. */
const MIN_SAMPLES_FOR_WORST_CASE = 10;

export class LatencyBound {
  #sampleCount = 0;
  #totalMs = 0;
  #minMs = Number.POSITIVE_INFINITY;
  #maxMs = 0;

  /** Whether enough round trips have been measured to rely on the bound. */
  get isReliable(): boolean {
    return this.#sampleCount >= MIN_SAMPLES;
  }

  /** The bound, or 0 before the first round trip. */
  get maxLatencyMs(): number {
    return Math.min(this.#modelledMs, SLOWEST_RTT_FACTOR * this.#maxMs);
  }

  /** The longest latency that the measurements do not rule out, even if no round trip has come close to it. */
  get worstCaseMs(): number {
    return this.#sampleCount < MIN_SAMPLES_FOR_WORST_CASE ? Number.POSITIVE_INFINITY : this.#modelledMs;
  }

  get #modelledMs(): number {
    if (!this.isReliable) return Number.POSITIVE_INFINITY;
    const excessMs = this.#totalMs / this.#sampleCount - this.#minMs;
    return this.#minMs / 2 + EXCESS_FACTOR * excessMs;
  }

  addSample(rttMs: number): void {
    this.#sampleCount += 1;
    this.#totalMs += rttMs;
    this.#minMs = Math.min(this.#minMs, rttMs);
    this.#maxMs = Math.max(this.#maxMs, rttMs);
  }
}
