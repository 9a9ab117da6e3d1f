import type { Nanoseconds } from "@gossip-glomers/trace";
import { seconds } from "../../vocabulary.ts";

export interface RateLimit {
  readonly linesPerSecond: number;
  readonly bytesPerSecond: number;
}

/** A healthy node never comes near this: the whole simulator handles about 150,000 messages per second. */
export const DEFAULT_RATE_LIMIT: RateLimit = { linesPerSecond: 50_000, bytesPerSecond: 64 * 2 ** 20 };

const WINDOW_NS: Nanoseconds = seconds(1);

/** Once a node exceeds its rate limit, the limit is multiplied by this factor. */
const PENALTY_FACTOR = 0.1;

/**
 * A fixed-window rate limiter for a node's output.
 *
 * A node in a loop prints millions of lines per second, which would exhaust memory and starve the other
 * nodes. Not reading its output applies backpressure: the node blocks once its pipe is full.
 */
export class RateLimiter {
  readonly #limit: RateLimit;
  #windowStart: Nanoseconds = Number.NEGATIVE_INFINITY;
  #lines = 0;
  #bytes = 0;
  #violation: string | null = null;

  constructor(limit: RateLimit) {
    this.#limit = limit;
  }

  /** Describes the first limit that was exceeded. Null if none was. */
  get violation(): string | null {
    return this.#violation;
  }

  /**
   * Records a read, and returns when to read again. Within the limit, that is `now`. Otherwise it is the end
   * of the current window.
   */
  record(lines: number, bytes: number, now: Nanoseconds): Nanoseconds {
    if (now >= this.#windowStart + WINDOW_NS) {
      this.#windowStart = now;
      this.#lines = 0;
      this.#bytes = 0;
    }
    this.#lines += lines;
    this.#bytes += bytes;
    const violation = this.#findViolation();
    if (violation === null) return now;
    this.#violation ??= violation;
    return this.#windowStart + WINDOW_NS;
  }

  #findViolation(): string | null {
    const share = this.#violation === null ? 1 : PENALTY_FACTOR;
    const { linesPerSecond, bytesPerSecond } = this.#limit;
    if (this.#lines > linesPerSecond * share) return `more than ${linesPerSecond} lines in a second`;
    if (this.#bytes > bytesPerSecond * share) return `more than ${bytesPerSecond} bytes in a second`;
    return null;
  }
}
