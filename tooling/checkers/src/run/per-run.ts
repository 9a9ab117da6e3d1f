/** What is found out about a run when it is first asked for, and remembered as long as there is the run. */
import { getOrAdd } from "../get-or-add.ts";
import type { Run } from "./run.ts";

export function perRun<Value extends object>(find: (run: Run) => Value): (run: Run) => Value {
  const known = new WeakMap<Run, Value>();
  return (run) => getOrAdd(known, run, () => find(run));
}
