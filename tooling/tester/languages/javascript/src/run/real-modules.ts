import { createRequire } from "node:module";
import { listFunctions } from "@gossip-glomers/simulator/host";

const requireHere = createRequire(import.meta.url);

/** Loads one of Node's own modules on demand. Most programs need only a few of them. */
export function requireReal(name: string): object {
  return requireHere(`node:${name}`);
}

/** Copies the exports of one of Node's modules, with some of them replaced. */
export function overrideReal(name: string, overrides: object): object {
  const descriptors = {
    ...Object.getOwnPropertyDescriptors(requireReal(name)),
    ...Object.getOwnPropertyDescriptors(omitNewer(name, overrides)),
  };
  return Object.defineProperties({}, descriptors);
}

/** Drops the simulated exports that the running Node lacks, so that a feature test gets the true answer. */
export function omitNewer(name: string, exports: object): object {
  const real = requireReal(name);
  return Object.fromEntries(Object.entries(exports).filter(([key]) => key in real));
}

/** Returns the pure functions of one of Node's modules. */
export function pickPure(name: string): Record<string, CallableFunction> {
  const real = requireReal(name);
  return Object.fromEntries(listFunctions(name, real, "pure").map((key) => [key, Reflect.get(real, key)]));
}
