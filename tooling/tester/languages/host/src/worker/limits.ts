/** The limits on time and memory under which programs run in a worker. */

import type { TestOptions } from "@gossip-glomers/engine";
import { OptionError } from "@gossip-glomers/engine/data";

export interface WorkerLimits {
  /** How long one node may run without waiting, in real seconds. */
  readonly stepSeconds: number;
  /**
   * The limit for all nodes of a run together. It applies twice: to the JavaScript heap, and separately to
   * the memory outside it (buffers, WebAssembly memories and processes).
   */
  readonly memoryMegabytes: number;
}

const DEFAULT_STEP_SECONDS = 10;
const DEFAULT_MEMORY_MEGABYTES = 2_048;

/** Below this, a worker thread cannot even load the simulator. */
const MIN_MEMORY_MEGABYTES = 64;

/** The fixed part of a run's real-time budget, as a multiple of `stepSeconds`. */
const STEP_LIMITS_PER_RUN = 30;

/** The rest of the budget grows with `--time-limit`: this many real seconds for each simulated second. */
const REAL_SECONDS_PER_VIRTUAL_SECOND = 10;

/** @throws {OptionError} if a variable's value is not a number, or is too small */
export function readWorkerLimits(env: NodeJS.ProcessEnv): WorkerLimits {
  return {
    stepSeconds: readVariable(env, "GLOMERS_STEP_SECONDS", 0.1) ?? DEFAULT_STEP_SECONDS,
    memoryMegabytes: readVariable(env, "GLOMERS_MEMORY_MB", MIN_MEMORY_MEGABYTES) ?? DEFAULT_MEMORY_MEGABYTES,
  };
}

function readVariable(env: NodeJS.ProcessEnv, name: string, min: number): number | null {
  const text = env[name];
  if (text === undefined || text === "") return null;
  const value = Number(text);
  if (Number.isFinite(value) && value >= min) return value;
  throw new OptionError(`${name} must be a number of at least ${min}, but is ${JSON.stringify(text)}`);
}

/**
 * Returns the real-time limit for a whole run. It catches runs whose steps each stay just under the step
 * limit.
 */
export function getRunSeconds({ stepSeconds }: WorkerLimits, { timeLimitSeconds }: TestOptions): number {
  return STEP_LIMITS_PER_RUN * stepSeconds + REAL_SECONDS_PER_VIRTUAL_SECOND * timeLimitSeconds;
}
