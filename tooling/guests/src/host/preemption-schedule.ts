/**
 * Decides where a program with threads or goroutines is preempted, and for how long.
 *
 * The program pauses after a random number of steps, regardless of what those steps do. This follows PCT
 * (Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized Scheduler with Probabilistic Guarantees of
 * Finding Bugs", ASPLOS 2010). The number depends only on the seed and the time. When the shrinker removes
 * operations or nodes, the remaining operations are therefore still preempted at the same lines.
 */
import { type Nanoseconds, NS_PER_MS } from "@gossip-glomers/history";
import type { Random } from "@gossip-glomers/simulator/host";

/**
 * After a pause, the node is not preempted again for this multiple of the pause's length. A paused thread may
 * hold a lock. Without time to catch up, requests would queue until even a correct node timed out.
 */
const REST_PER_PAUSE = 3;

/**
 * Favours early pauses, because most handlers take few steps. Step `k` has the weight `1 / (k + STEP_BIAS)`.
 */
const STEP_BIAS = 4;

/** `PlannedPause.locks` is a random integer below this bound. */
const LOCK_CHOICES = 4;

/**
 * A node starts *spinning* when it is resumed this many times in one instant. It stops spinning when it idles
 * for a millisecond. We never preempt a spinning node, because the network and the message storm limit would
 * mistake the pause for the end of the spin.
 */
const SPIN_RESUMES = 1_000;
const SPIN_GAP_NS = 1e6;

/** The program pauses as soon as it reaches either count, `steps` or `locks`. It may reach neither. */
export interface PlannedPause {
  /** The number of preemption sites to pass before pausing. */
  readonly steps: number;
  /** The number of `Lock` calls to pass before pausing. The first call in each thread does not count. */
  readonly locks: number;
  readonly pauseMs: number;
}

export class PreemptionSchedule {
  readonly #maxPauseMs: number;
  readonly #random: Random;
  /**
   * Pauses are allowed only after this time. The initial value protects node setup at time 0, because a pause
   * during setup would delay all operations.
   */
  #restsUntil: Nanoseconds = 0;
  #lastResumedAt: Nanoseconds = 0;
  #resumesInSeries = 0;

  /** @param random - the same stream for all nodes of a run */
  constructor(maxPauseMs: number, random: Random) {
    this.#maxPauseMs = maxPauseMs;
    this.#random = random;
  }

  /** Plans the next pause when the program resumes. Returns null if the program must not be paused now. */
  plan(now: Nanoseconds, siteCount: number): PlannedPause | null {
    this.#noteResume(now);
    if (this.#maxPauseMs === 0 || this.#isSpinning || now <= this.#restsUntil) return null;
    const random = this.#random.split(String(now));
    // Rejection sampling, because `Math.pow` may round differently in another engine.
    let steps: number;
    do steps = random.integer(Math.max(siteCount, 1));
    while (random.integer(steps + STEP_BIAS) >= STEP_BIAS);
    return { steps, locks: random.integer(LOCK_CHOICES), pauseMs: 1 + random.integer(this.#maxPauseMs) };
  }

  get #isSpinning(): boolean {
    return this.#resumesInSeries >= SPIN_RESUMES;
  }

  #noteResume(now: Nanoseconds): void {
    const maxGap = this.#isSpinning ? SPIN_GAP_NS : 0;
    this.#resumesInSeries = now - this.#lastResumedAt > maxGap ? 1 : this.#resumesInSeries + 1;
    this.#lastResumedAt = now;
  }

  notePause(start: Nanoseconds, pauseMs: number): void {
    this.#restsUntil = start + (1 + REST_PER_PAUSE) * pauseMs * NS_PER_MS;
  }
}
