/** Makes the run of Python's self-test, in a worker like any other run, so that a runner which hangs is stopped. */
import { parseTestArguments } from "@gossip-glomers/engine";
import {
  GuestPool,
  loadPythonSelfTest,
  type PythonProgram,
  type WorkerOptions,
} from "@gossip-glomers/guests/node";
import type { TraceEvent } from "@gossip-glomers/history";

/** @throws {NeedsRealTime} if the runner does not work with the program's interpreter */
export async function selfTestPython(program: PythonProgram, workerOptions: WorkerOptions): Promise<void> {
  const { assertRunnerWorks, SELF_TEST_ARGUMENTS } = await loadPythonSelfTest();
  await assertRunnerWorks(program, (selfTest) => run(selfTest, SELF_TEST_ARGUMENTS, workerOptions));
}

async function run(
  program: PythonProgram,
  args: readonly string[],
  workerOptions: WorkerOptions,
): Promise<readonly TraceEvent[]> {
  const pool = await GuestPool.create({ ...workerOptions, program });
  const job = { kind: "run", options: parseTestArguments(args, []), seed: 1 };
  const events: TraceEvent[] = [];
  try {
    const result = await pool.perform(job, {
      onEvent: (event) => events.push(event),
      onLogFile() {},
      onNote() {},
      mutesOutput: true,
    });
    if (result.run?.crash) throw new Error(result.run.crash.reason);
    return events;
  } finally {
    pool.takeIdleWorker()?.end();
  }
}
