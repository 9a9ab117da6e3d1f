/**
 * Estimates the longest one-way latency of the network, from the round trips of a node's calls.
 *
 * The model is a fixed delay plus an exponentially distributed one. The fastest round trip shows the fixed
 * part, and the mean shows how much comes on top. If latency is constant, the bound is therefore the latency
 * itself. If it varies, the bound is many times the mean, because a slow message is the likeliest to block others.
 */

/** A round trip has two random delays, so this is 20 times their mean. An exponential delay never gets that long. */
const EXCESS_FACTOR = 10;

/** Fewer round trips may be equal by chance, so they do not show a fixed delay. */
const MIN_SAMPLES = 3;

export class LatencyBound {
  #sampleCount = 0;
  #totalMs = 0;
  #minMs = Number.POSITIVE_INFINITY;

  /** Whether enough round trips have been measured to rely on the bound. */
  get isReliable(): boolean {
    return this.#sampleCount >= MIN_SAMPLES;
  }

  /** The bound, or undefined before the first round trip. */
  get maxLatencyMs(): number | undefined {
    if (this.#sampleCount === 0) return undefined;
    const fixedMs = this.isReliable ? this.#minMs : 0;
    const excessMs = this.#totalMs / this.#sampleCount - fixedMs;
    return fixedMs / 2 + EXCESS_FACTOR * excessMs;
  }

  addSample(rttMs: number): void {
    this.#sampleCount += 1;
    this.#totalMs += rttMs;
    this.#minMs = Math.min(this.#minMs, rttMs);
  }
}
