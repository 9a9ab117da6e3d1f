import type { Random } from "../random/random.ts";

/** Every simulated run starts on 1 January 2026 (UTC). */
const START_OF_DAY_MS = 1_767_225_600_000;
const DAY_MS = 86_400_000;

/**
 * Draws the Unix time at which a run in virtual time begins, in milliseconds. The time of day is random, because
 * a node's behaviour may depend on it, and midnight is only one case.
 */
export function drawStartWallTime(random: Random): number {
  return START_OF_DAY_MS + random.split("time of day").integer(DAY_MS);
}
