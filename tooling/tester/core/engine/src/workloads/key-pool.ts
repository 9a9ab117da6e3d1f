/** Chooses the keys and values of reads and writes, for the transactional workloads and kafka. */
import type { Random } from "@gossip-glomers/simulator/workloads";

/** The default for `--key-count`: how many keys are in use at once. */
export const DEFAULT_KEY_COUNT = 10;

export interface LiveKey {
  readonly key: number;
  /** The value of the next write to this key: 1, 2, … */
  readonly nextValue: number;
}

/**
 * The keys in use. Later ones are chosen more often. Each value is written to a key only once, so that a
 * checker can identify its writer. After `--max-writes-per-key` writes, a key is replaced by a new one, which
 * bounds the number of versions that a checker must order.
 */
export type KeyPool = readonly LiveKey[];

/** Returns a pool of the unwritten keys 0 to `count` − 1. */
export function createKeyPool(count: number): KeyPool {
  return Array.from({ length: count }, (_, key) => ({ key, nextValue: 1 }));
}

export interface Access {
  readonly key: number;
  /** The value to write, or null for a read. */
  readonly value: number | null;
}

/**
 * Picks a random read or write. If a write would exceed `maxWritesPerKey`, replaces that key with a new key
 * and picks again.
 */
export function drawAccess(
  pool: KeyPool,
  maxWritesPerKey: number,
  random: Random,
): { readonly access: Access; readonly pool: KeyPool } {
  let live = pool;
  for (;;) {
    const isWrite = random.integer(2) === 1;
    const index = drawExponentialIndex(live.length, random);
    const chosen = live[index];
    if (chosen === undefined) throw new RangeError(`drawAccess: there is no key ${index}; use at least one`);
    const { key, nextValue } = chosen;
    if (!isWrite) return { access: { key, value: null }, pool: live };
    if (nextValue <= maxWritesPerKey) {
      return { access: { key, value: nextValue }, pool: live.with(index, { key, nextValue: nextValue + 1 }) };
    }
    const newKey = live.reduce((largest, liveKey) => Math.max(largest, liveKey.key), 0) + 1;
    live = live.with(index, { key: newKey, nextValue: 1 });
  }
}

/**
 * We draw only from the last 52 indices. A random float has 53 bits, too few to ever select an earlier index.
 * The cap also keeps 2^n finite.
 */
const MAX_DRAWABLE_INDICES = 52;

/**
 * Draws an index i below `count` with probability 2^i / (2^count − 1). The last index comes up about half of
 * the time.
 *
 * This is inverse transform sampling: for x uniform in [0, 2^(count + 1) − 2), log2(x + 2) lies in
 * [1, count + 1), and each integer step covers twice as many x as the one before.
 */
export function drawExponentialIndex(count: number, random: Random): number {
  const drawable = Math.min(count, MAX_DRAWABLE_INDICES);
  const x = random.float() * (2 ** (drawable + 1) - 2);
  const index = Math.floor(Math.log2(x + 2)) - 1;
  // Rounding can push the largest x past the last index.
  return count - drawable + Math.min(index, drawable - 1);
}
