/**
 * Runs a fuzz target on many inputs, under limits of time and memory. A test's own timeout is not enough: it
 * cannot interrupt an infinite loop, or notice a parser that allocates whatever length its input declares.
 */
import { createContext, Script } from "node:vm";

export interface Limits {
  /** Inputs are timed in batches, because every script with a timeout starts a watchdog thread. */
  readonly batchSize: number;
  readonly batchTimeoutMs: number;
  /** The maximum growth of memory during one input, including garbage that is not yet collected. */
  readonly maxBytesPerInput: number;
}

/** Generous even for a busy machine: a batch normally takes a few milliseconds and megabytes. */
export const DEFAULT_LIMITS: Limits = {
  batchSize: 100,
  batchTimeoutMs: 30_000,
  maxBytesPerInput: 64 * 2 ** 20,
};

const batchScript = new Script("runBatch()");

/** @throws {Error} naming the input on which `attempt` threw, timed out, or used too much memory */
export function eachInput(
  count: number,
  seed: number,
  attempt: (inputNumber: number) => void,
  { batchSize, batchTimeoutMs, maxBytesPerInput }: Limits = DEFAULT_LIMITS,
): void {
  let inputNumber = 0;

  function runBatch(): void {
    const end = Math.min(count, inputNumber + batchSize);
    for (; inputNumber < end; inputNumber++) {
      const before = memoryInUse();
      attempt(inputNumber);
      const growth = memoryInUse() - before;
      if (growth > maxBytesPerInput) throw new Error(`it took ${Math.round(growth / 2 ** 20)} MiB of memory`);
    }
  }

  // Errors from `runBatch` belong to our realm. The timeout error does not, so `instanceof` fails on it.
  const context = createContext({ runBatch });
  while (inputNumber < count) {
    try {
      batchScript.runInContext(context, { timeout: batchTimeoutMs, displayErrors: false });
    } catch (error) {
      const cause = isTimeout(error) ? new Error(`it had not ended after ${batchTimeoutMs} ms`) : error;
      const description = cause instanceof Error ? (cause.stack ?? cause.message) : String(cause);
      throw new Error(`input ${inputNumber} of seed ${seed}: ${description}`, { cause });
    }
  }
}

function memoryInUse(): number {
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

function isTimeout(error: unknown): boolean {
  return (
    typeof error === "object" &&
    error !== null &&
    "code" in error &&
    error.code === "ERR_SCRIPT_EXECUTION_TIMEOUT"
  );
}
