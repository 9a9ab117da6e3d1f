import { createRequire } from "node:module";

const requireHere = createRequire(import.meta.url);

/** Loads one of Node's own modules on demand. Most programs need only a few of them. */
export function requireReal(name: string): object {
  return requireHere(`node:${name}`);
}

/** Copies the exports of one of Node's modules, with some of them replaced. */
export function overrideReal(name: string, overrides: object): object {
  const descriptors = {
    ...Object.getOwnPropertyDescriptors(requireReal(name)),
    ...Object.getOwnPropertyDescriptors(overrides),
  };
  return Object.defineProperties({}, descriptors);
}
