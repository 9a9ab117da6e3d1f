/**
 * The globals and built-in modules that a server's own modules see on one node. Those that tell the time, set timers or
 * draw random numbers belong to the node. All others are real.
 */
import { promisify } from "node:util";
import type { SimulatedGlobals } from "@gossip-glomers/simulator";
import { createSeededCrypto } from "../javascript/run/crypto.ts";
import { overrideReal, requireReal } from "../javascript/run/real-modules.ts";
import { createTimerPromises } from "../javascript/run/timers.ts";

/**
 * Each module gets these as variables, as in the playground. The real globals lead to the running node too, but cannot
 * tell which one that is while several nodes await something as they start.
 */
export const SCOPED_GLOBALS = [
  "Math",
  "Date",
  "performance",
  "crypto",
  "setTimeout",
  "setInterval",
  "setImmediate",
  "clearTimeout",
  "clearInterval",
  "clearImmediate",
] as const;

export interface NodeScope {
  readonly globals: Readonly<Record<(typeof SCOPED_GLOBALS)[number], unknown>>;
  getBuiltin(specifier: string): unknown;
}

/** @param createRequire - replaces the function of `node:module` */
export function createNodeScope(
  simulated: SimulatedGlobals,
  createRequire: (from: string | URL) => unknown,
): NodeScope {
  const { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate } = simulated;
  const timers = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate };
  const promises = createTimerPromises(timers);
  Reflect.set(setTimeout, promisify.custom, promises.setTimeout);
  Reflect.set(setImmediate, promisify.custom, promises.setImmediate);
  const webcrypto = overlay(() => crypto, simulated.crypto);
  const nodePerformance = overlay(() => performance, simulated.performance);

  function listReplacements(name: string): object | null {
    switch (name) {
      case "timers":
        return { ...timers, promises };
      case "timers/promises":
        return promises;
      case "perf_hooks":
        return { performance: nodePerformance };
      case "module":
        return { createRequire };
      case "crypto": {
        const seeded = createSeededCrypto(simulated.crypto, simulated.Math.random, setImmediate);
        return { ...simulated.crypto, ...seeded, webcrypto };
      }
      default:
        return null;
    }
  }

  return {
    globals: { ...simulated, crypto: webcrypto, performance: nodePerformance },
    getBuiltin(specifier) {
      const name = specifier.replace(/^node:/, "");
      const replacements = listReplacements(name);
      return replacements === null ? requireReal(name) : overrideReal(name, replacements);
    },
  };
}

/** Completes a simulated object with the members of the real one, whose methods accept no other `this`. */
function overlay(getReal: () => object, simulated: object): object {
  return new Proxy(simulated, {
    get(_, key) {
      if (key in simulated) return Reflect.get(simulated, key);
      const member: unknown = Reflect.get(getReal(), key);
      return typeof member === "function" ? member.bind(getReal()) : member;
    },
  });
}
