import type { Run } from "./run.ts";

/** Memoizes a function of a run. A cached value lives as long as its run. */
export function perRun<T extends object>(compute: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, T>();
  // Some callers look a value up for every message, so avoid `getOrInsertComputed`, which needs a new closure
  // each time.
  return (run) => {
    const cached = cache.get(run);
    if (cached !== undefined) return cached;
    const value = compute(run);
    cache.set(run, value);
    return value;
  };
}
