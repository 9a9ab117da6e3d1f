/**
 * Decides which runs of a sweep are first tried with a *short ending*, which cuts the recovery period (see
 * `TestOptions.hasShortEnding`).
 *
 * The recovery lasts as long as the main phase, so a cluster with heartbeats sends half of its messages after
 * the faults have ended. Most clusters need only a moment to recover, but a correct one may need all the
 * time. A run with a short ending therefore counts only if it has no failure or warning. Any other run is
 * repeated in full, and the sweep reports the repeat.
 */
import type { TestOptions, Workload } from "@gossip-glomers/engine";
import { Random, seconds } from "@gossip-glomers/simulator";
import type { Nanoseconds, Operation } from "@gossip-glomers/trace";
import type { TestCase } from "../run/test.ts";

/** This share of seeds always runs in full, because some bugs show only after a long idle period. */
const FULL_ENDING_SHARE = 0.05;

/** A short ending saves about a third of a run, so it stops paying off if this share of runs is repeated. */
const MAX_REPEATED_SHARE = 1 / 3;

/** `repeated` means that a run with a short ending was discarded, and run again in full. */
export type Ending = "full" | "short" | "repeated";

/** Returns the longest time between two consecutive entries of a history. */
export function measureLongestPause(history: readonly Operation[]): Nanoseconds {
  let longest = 0;
  let previousTime = history[0]?.time ?? 0;
  for (const { time } of history) {
    longest = Math.max(longest, time - previousTime);
    previousTime = time;
  }
  return longest;
}

/**
 * Whether a short ending cut the recovery. The option alone does not tell, because a quiet cluster still gets
 * its whole recovery. A whole recovery shows in the history as a pause of that length.
 */
export function hasEndedEarly(options: TestOptions, longestPause: Nanoseconds): boolean {
  return options.hasShortEnding === true && longestPause < seconds(options.recoverySeconds);
}

export class ShortEndings {
  readonly #workload: Workload;
  readonly #counts: Record<Ending, number> = { full: 0, short: 0, repeated: 0 };
  #hasAnyRunPassed = false;

  constructor(workload: Workload) {
    this.#workload = workload;
  }

  add(ending: Ending, hasPassed: boolean): void {
    this.#hasAnyRunPassed ||= hasPassed;
    this.#counts[ending] += 1;
  }

  shouldTry({ options, seed }: TestCase): boolean {
    // Until a run has passed, the sweep may have to report even a run that is merely unavailable.
    if (!this.#hasAnyRunPassed) return false;
    const { short, repeated } = this.#counts;
    if (repeated > MAX_REPEATED_SHARE * (short + repeated)) return false;
    // A workload with its own final operations, such as broadcast, tests convergence during the recovery.
    if (this.#workload.createClients(options).finalGenerator !== undefined) return false;
    return Random.fromSeed(seed).split("full ending").float() >= FULL_ENDING_SHARE;
  }
}
