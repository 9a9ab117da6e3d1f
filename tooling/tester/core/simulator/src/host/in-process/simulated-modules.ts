/**
 * Simulates the clock, timer and random exports of Node's modules, using one node's globals. The CLI and the
 * playground share this code, so a seed gives the same run in both.
 */
import { createSeededCrypto } from "./seeded-crypto.ts";
import type { SimulatedGlobals } from "./simulated-globals.ts";
import { createTimerPromises, type TimerPromises } from "./timer-promises.ts";

/** The simulated modules, keyed by name without the `node:` prefix. */
export interface SimulatedModules {
  readonly crypto: object;
  readonly perf_hooks: object;
  readonly timers: object;
  readonly "timers/promises": TimerPromises;
}

/** @param allocate - makes the result of `randomBytes` */
export function simulatedModules(
  globals: Omit<SimulatedGlobals, "console">,
  allocate: (size: number) => Uint8Array,
): SimulatedModules {
  const { crypto, performance } = globals;
  const { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate } = globals;
  const timers = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate };
  const promises = createTimerPromises(timers);
  const seeded = createSeededCrypto(crypto, globals.Math.random, setImmediate, allocate, globals.Date.now);
  return {
    crypto: { ...crypto, ...seeded, webcrypto: crypto },
    perf_hooks: { performance },
    timers: { ...timers, promises },
    "timers/promises": promises,
  };
}
