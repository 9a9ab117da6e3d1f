/**
 * Python fixes the hash of strings as it starts, and with it the order of their sets. Real nodes differ in it, and so
 * do real runs. A fork keeps it, so each hash seed costs a fork server of its own, and there are only a few.
 */
import { getOrAdd } from "@gossip-glomers/history";
import type { GuestSystem } from "../../host/guest.ts";

const HASH_SEED_COUNT = 6;

/** Two suffice to show a node that expects its neighbour to hash as it does. */
const HASH_SEEDS_PER_RUN = 2;

/** Returns the `PYTHONHASHSEED` for the nodes of one run. The run's seed chooses them, and the nodes alternate. */
export function createHashSeeds(): (system: GuestSystem) => string {
  const indexes = new Map<string, number>();
  return ({ node, sharedRandom }) => {
    const first = sharedRandom.split("hash seed").integer(HASH_SEED_COUNT);
    const index = getOrAdd(indexes, node, () => indexes.size) % HASH_SEEDS_PER_RUN;
    // 0 would turn the hash's randomization off.
    return String(1 + ((first + index) % HASH_SEED_COUNT));
  };
}
