/**
 * Derives the seed and the PID that each forked node sees from the run's seed, so that runs are reproducible.
 */
import type { SimulatedSystem } from "../simulation/simulated-process.ts";
import type { Identity } from "./fork-server.ts";

const MIN_PID = 1_000;
/** The range of a run's first PID. Leaves room for later PIDs below Linux's limit of 2²². */
const FIRST_PIDS = 3_000_000;

/** Returns a function that assigns identities within one run. As on a real machine, no two PIDs are equal. */
export function createIdentities(): (system: SimulatedSystem) => Identity {
  let processCount = 0;
  return ({ random, sharedRandom }) => {
    processCount += 1;
    return {
      seed: Math.floor(random.split("process").float() * 2 ** 53),
      pid: MIN_PID + sharedRandom.split("first pid").integer(FIRST_PIDS) + processCount,
    };
  };
}
