/** Runs a language's self-test in a worker, so that it can be stopped if it hangs. */
import { parseTestArguments } from "@gossip-glomers/engine";
import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import { type RunSelfTest, SELF_TEST_ARGUMENTS } from "@gossip-glomers/host/self-test";
import type { WorkerOptions } from "@gossip-glomers/host/worker/simulation-worker";
import { WorkerPool } from "@gossip-glomers/host/worker/worker-pool";
import type { TraceEvent } from "@gossip-glomers/trace";

export function createSelfTestRunner(workerOptions: WorkerOptions): RunSelfTest<LoadableProgram> {
  return async (program) => {
    const pool = await WorkerPool.create({ ...workerOptions, program });
    const job = {
      kind: "run",
      options: parseTestArguments(SELF_TEST_ARGUMENTS, []),
      seed: 1,
      omitsSourceLines: false,
    };
    const events: TraceEvent[] = [];
    try {
      const result = await pool.perform(job, {
        onEvent: (event) => events.push(event),
        onLogFile() {},
        onNote() {},
        mutesOutput: true,
      });
      const stopReason = result.run?.stopReason;
      if (stopReason?.kind === "crash") throw new Error(stopReason.crash.reason);
      return events;
    } finally {
      pool.takeIdleWorker()?.end();
    }
  };
}
