import { setFlagsFromString } from "node:v8";

/** The newest Node that is known to support the flag below. V8 prints an error for an unknown flag. */
const NEWEST_TESTED_NODE_MAJOR = 26;

/** V8's default is 400. */
const CALLS_BEFORE_MAGLEV = 3_000;

/**
 * Makes V8 wait longer before it optimizes a function, in all threads.
 *
 * Each process of a JavaScript program evaluates its modules again, which can invalidate their optimized code. A sweep
 * starts hundreds of processes, and most of them end before that code has repaid the time to compile it.
 */
export function delayOptimization(): void {
  if (Number.parseInt(process.versions.node, 10) > NEWEST_TESTED_NODE_MAJOR) return;
  setFlagsFromString(`--invocation-count-for-maglev=${CALLS_BEFORE_MAGLEV}`);
}
