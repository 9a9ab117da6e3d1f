/**
 * Units and option values. This is a separate entry point, so that option parsers need not load the
 * simulator.
 */
import type { Nanoseconds } from "@gossip-glomers/history";

/** Converts seconds to whole nanoseconds. */
export function seconds(count: number): Nanoseconds {
  return Math.round(count * 1e9);
}

/** Converts milliseconds to whole nanoseconds. */
export function milliseconds(count: number): Nanoseconds {
  return Math.round(count * 1e6);
}

/** The kinds of random fault that Maelstrom does not have. They start and stop like its partitions. */
export const FAULT_KINDS = ["pause", "kill", "one-way"] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

export const LATENCY_DISTRIBUTIONS = ["constant", "uniform", "exponential"] as const;

export type LatencyDistribution = (typeof LATENCY_DISTRIBUTIONS)[number];

/**
 * The state that `seq-kv` serves when the one it drew has been evicted.
 *
 * - `clamped`: the oldest retained state, which keeps the store sequentially consistent.
 * - `wrapping`: as in Maelstrom, the newer state in slot i mod 32. After 200 writes, a new client may read
 *   the 198th value, then the 185th, then the 169th. That breaks nodes that rely on sequential consistency.
 */
export const LOST_STATES = ["clamped", "wrapping"] as const;

export type LostStates = (typeof LOST_STATES)[number];

/** `stalest` draws no state and evicts none: it always serves the oldest that sequential consistency allows. */
export const SEQ_KV_POLICIES = ["clamped", "wrapping", "stalest"] as const;

export type SeqKvPolicy = (typeof SEQ_KV_POLICIES)[number];
