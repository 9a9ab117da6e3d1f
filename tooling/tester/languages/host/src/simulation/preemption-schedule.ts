/**
 * Decides where a program with threads or goroutines is preempted, and for how long.
 *
 * The program pauses after a random number of steps, regardless of what those steps do. This follows PCT
 * (Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized Scheduler with Probabilistic Guarantees of
 * Finding Bugs", ASPLOS 2010). The number depends only on the seed and the time. When the shrinker removes
 * operations or nodes, the remaining operations are therefore still preempted at the same lines.
 */

import type { Random } from "@gossip-glomers/simulator/host";
import { type Nanoseconds, NS_PER_MS } from "@gossip-glomers/trace";

/**
 * The cooldown after a pause, as a multiple of the pause's length. Requests can queue up while a paused
 * thread holds a lock. Without a cooldown to clear that backlog, even a correct node would time out.
 */
const COOLDOWN_PER_PAUSE = 3;

/**
 * Favours early pauses, because most handlers take few steps. Step `k` has the weight `1 / (k + STEP_BIAS)`.
 */
const STEP_BIAS = 4;

/** `PlannedPause.locks` is a random integer below this bound. */
const LOCK_CHOICES = 4;

/**
 * A node counts as *spinning* after this many resumes at the same timestamp, until it idles for a
 * millisecond. We never preempt a spinning node. The network and the message storm check would see the pause
 * and wrongly conclude that the spin had ended.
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
  #cooldownEnd: Nanoseconds = 0;
  /** The same for the pauses from `planExtra`. */
  #extraCooldownEnd: Nanoseconds = 0;
  #extraPlannedAt: Nanoseconds | null = null;
  #lastResumedAt: Nanoseconds = 0;
  #resumesInSeries = 0;

  /** @param random - the same stream for all nodes of a run */
  constructor(maxPauseMs: number, random: Random) {
    this.#maxPauseMs = maxPauseMs;
    this.#random = random;
  }

  /** Called when the program resumes. Plans the next pause, or returns null if pausing is not allowed now. */
  plan(now: Nanoseconds, siteCount: number): PlannedPause | null {
    this.#noteResume(now);
    if (this.#maxPauseMs === 0 || this.#isSpinning || now <= this.#cooldownEnd) return null;
    const random = this.#random.split(String(now));
    // Pick `steps` by rejection sampling. A direct formula would need `Math.pow`, and its rounding may vary
    // between JavaScript engines.
    let steps: number;
    do steps = random.integer(Math.max(siteCount, 1));
    while (random.integer(steps + STEP_BIAS) >= STEP_BIAS);
    return { steps, locks: random.integer(LOCK_CHOICES), pauseMs: 1 + random.integer(this.#maxPauseMs) };
  }

  /**
   * Plans a pause that the program asks for, and returns its length, or null if it is not allowed now. Such
   * pauses have their own cooldown, because a busy node is nearly always in the random pauses' cooldown.
   */
  planExtra(now: Nanoseconds): number | null {
    if (this.#isSpinning || now <= this.#extraCooldownEnd) return null;
    this.#extraCooldownEnd = now + (1 + COOLDOWN_PER_PAUSE) * this.#maxPauseMs * NS_PER_MS;
    this.#extraPlannedAt = now;
    return this.#maxPauseMs;
  }

  get #isSpinning(): boolean {
    return this.#resumesInSeries >= SPIN_RESUMES;
  }

  #noteResume(now: Nanoseconds): void {
    const maxGap = this.#isSpinning ? SPIN_GAP_NS : 0;
    this.#resumesInSeries = now - this.#lastResumedAt > maxGap ? 1 : this.#resumesInSeries + 1;
    this.#lastResumedAt = now;
  }

  /** Starts the cooldown after a pause. */
  notePause(start: Nanoseconds, pauseMs: number): void {
    // An extra pause must not crowd out the random ones, which find all other races.
    if (start === this.#extraPlannedAt) return;
    this.#cooldownEnd = start + (1 + COOLDOWN_PER_PAUSE) * pauseMs * NS_PER_MS;
  }
}
