/**
 * Passes simulation workers on from one command in this process to the next. A new worker must load the
 * simulator, and V8 must optimize that again, which takes most of a short command's time. Commands in a child
 * process start cold, as a user's do.
 */

import { GO } from "@gossip-glomers/go";
import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { Runtime } from "@gossip-glomers/host/runtime";
import type { SimulationWorker, WorkerOptions } from "@gossip-glomers/host/worker/simulation-worker";
import { WorkerPool } from "@gossip-glomers/host/worker/worker-pool";
import { JAVASCRIPT } from "@gossip-glomers/javascript/runtimes/program";
import { SERVER } from "@gossip-glomers/javascript/runtimes/server";
import { PYTHON } from "@gossip-glomers/python";
import { RUST } from "@gossip-glomers/rust";

type Language = LoadableProgram["language"];

const RUNTIMES: readonly (readonly [Language, Runtime])[] = [
  ["go", GO],
  ["javascript", JAVASCRIPT],
  ["python", PYTHON],
  ["rust", RUST],
  ["server", SERVER],
];

/** The latest pool for each kind of worker. */
const pools = new Map<string, WorkerPool>();

/**
 * Returns the key for `pools`. It includes the limits and the server's environment variables, because a
 * reused worker keeps both.
 */
function describeWorker(language: Language, { limits }: WorkerOptions, env: object = {}): string {
  return JSON.stringify([language, limits, env]);
}

export function keepWorkersWarm(): void {
  const { create } = WorkerPool;
  WorkerPool.create = async (options, worker) => {
    const pool = await create(options, worker);
    pools.set(describeWorker(pool.program.language, options, pool.program.env), pool);
    return pool;
  };
  for (const [language, runtime] of RUNTIMES) {
    runtime.takeIdleWorker = (options, env): SimulationWorker | null =>
      pools.get(describeWorker(language, options, env))?.takeIdleWorker() ?? null;
  }
}

/** Call this before a test that needs a new worker, and after one whose server changes the worker's globals. */
export function endIdleWorkers(): void {
  for (const pool of pools.values()) {
    for (let worker = pool.takeIdleWorker(); worker !== null; worker = pool.takeIdleWorker()) worker.end();
  }
}
