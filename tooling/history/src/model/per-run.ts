import { getOrAdd } from "../collections/get-or-add.ts";
import type { Run } from "./run.ts";

/** Memoizes a function of a run. A cached value lives as long as its run. */
export function perRun<T extends object>(compute: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, T>();
  return (run) => getOrAdd(cache, run, () => compute(run));
}
