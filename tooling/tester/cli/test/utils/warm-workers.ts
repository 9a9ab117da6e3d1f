/**
 * Passes simulation workers on from one command in this process to the next. A new worker must load the
 * simulator, and V8 must optimize that again, which takes most of a short command's time. Commands in a child
 * process start cold, as a user's do.
 */

import { GO } from "@gossip-glomers/go";
import type { Runtime } from "@gossip-glomers/host/runtime";
import type { SimulationWorker } from "@gossip-glomers/host/worker/simulation-worker";
import { type PoolOptions, WorkerPool } from "@gossip-glomers/host/worker/worker-pool";
import { JAVASCRIPT } from "@gossip-glomers/javascript/runtimes/program";
import { SERVER } from "@gossip-glomers/javascript/runtimes/server";
import { PYTHON } from "@gossip-glomers/python";
import { RUST } from "@gossip-glomers/rust";

const RUNTIMES: readonly Runtime[] = [GO, JAVASCRIPT, PYTHON, RUST, SERVER];

/**
 * Stands in for the worker that a command starts before it builds a program. Only the build shows which kind
 * of worker a server needs, and the command would end a warm worker of the wrong kind.
 */
const PLACEHOLDER: SimulationWorker = Object.create(null, {
  program: { value: null },
  end: { value: () => {} },
});

/** The latest pool for each kind of worker. */
const pools = new Map<string, WorkerPool>();

/**
 * Returns the key for `pools`. It includes the limits and the server's environment variables, because a
 * reused worker keeps both.
 */
function describeWorker({ program, limits }: PoolOptions): string {
  return JSON.stringify([program.language, program.hasRealFiles === true, limits, program.env ?? {}]);
}

export function keepWorkersWarm(): void {
  for (const runtime of RUNTIMES) runtime.takeIdleWorker = () => PLACEHOLDER;
  const { create } = WorkerPool;
  WorkerPool.create = async (options, given) => {
    const key = describeWorker(options);
    const worker = given === PLACEHOLDER ? pools.get(key)?.takeIdleWorker() : given;
    const pool = await create(options, worker ?? undefined);
    pools.set(key, pool);
    return pool;
  };
}

/** Call this before a test that needs a new worker, and after one whose server changes the worker's globals. */
export function endIdleWorkers(): void {
  for (const pool of pools.values()) {
    for (let worker = pool.takeIdleWorker(); worker !== null; worker = pool.takeIdleWorker()) worker.end();
  }
}
