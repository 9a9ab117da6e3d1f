/** The nodes' wall clocks in virtual time. Every host reads them here, so a fault of a clock has one place. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Random } from "../random/random.ts";

/** Every simulated run starts on 1 January 2026 (UTC). */
const START_OF_DAY_MS = 1_767_225_600_000;
const DAY_MS = 86_400_000;
const NS_PER_MS = 1_000_000;

/** A Unix time in two parts, because nanoseconds since 1970 would exceed the precision of a number. */
export type WallTime = readonly [wholeMs: number, remainder: Nanoseconds];

/** Returns what a node's wall clock shows at a time of the run. */
export type ReadWallTime = (node: string, at: Nanoseconds) => WallTime;

/**
 * All nodes' clocks agree. The time of day at which the run begins is random, because a node's behaviour may
 * depend on it, and midnight is only one case.
 */
export function createWallTimeReader(random: Random): ReadWallTime {
  const startMs = START_OF_DAY_MS + random.split("time of day").integer(DAY_MS);
  return (_node, at) => {
    const remainder = at % NS_PER_MS;
    return [startMs + (at - remainder) / NS_PER_MS, remainder];
  };
}

export function toUnixMs([wholeMs, remainder]: WallTime): number {
  return wholeMs + remainder / NS_PER_MS;
}
