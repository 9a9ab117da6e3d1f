/**
 * Runs a program without a worker, because some debuggers ignore breakpoints in workers. The program gets
 * the same nodes as in a worker, so the run is the same.
 */
import { type RunConfig, type RunOutcome, runAndJudge } from "@gossip-glomers/engine";
import type { LoadedProgram } from "../loaded-program.ts";
import type { RunEnd } from "./worker-protocol.ts";

/** Node's default, which workers use. We restore it during a run, because test runners raise it. */
const STACK_TRACE_LIMIT = 10;

/** The listeners that are switched off: the thread's own during a run, and the nodes' between runs. */
const idleListeners = new Map<string, readonly ((...args: unknown[]) => void)[]>();

/** The nodes take over the thread's error handling, so only one call may be in progress at a time. */
export async function runInThisThread(
  load: () => Promise<LoadedProgram>,
  config: Omit<RunConfig, "environment"> & { readonly omitsSourceLines: boolean },
): Promise<{ readonly outcome: RunOutcome } & Required<Pick<RunEnd, "files" | "ioReach">>> {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.stackTraceLimit = STACK_TRACE_LIMIT;
  swapErrorListeners();
  const restoreSignalListeners = suspendSignalListeners();
  let loaded: LoadedProgram | undefined;
  try {
    loaded = await load();
    let stepCount = 0;
    const nodes = loaded.prepareRun(config.options, config.omitsSourceLines)(() => (stepCount += 1));
    const { environment } = nodes;
    const outcome = await runAndJudge({
      ...config,
      environment,
      limitsStorms: true,
      countSteps: () => stepCount,
    });
    return { outcome, files: nodes.listFiles(), ioReach: nodes.getIoReach() };
  } finally {
    loaded?.cleanUpRun?.();
    restoreSignalListeners();
    swapErrorListeners();
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** Keeps a node's uncaught errors from a test runner, and the test's errors from the nodes. */
function swapErrorListeners(): void {
  const events: NodeJS.EventEmitter = process;
  for (const event of ["uncaughtException", "unhandledRejection"]) {
    const active = events.rawListeners(event);
    events.removeAllListeners(event);
    for (const listener of idleListeners.get(event) ?? []) events.on(event, listener);
    idleListeners.set(event, Object(active));
  }
}

/**
 * Lets Ctrl-C end the process at once. A listener could not run while a node loops forever or waits at a
 * breakpoint, because the node occupies this thread.
 */
function suspendSignalListeners(): () => void {
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  const suspended = new Map(signals.map((signal) => [signal, process.listeners(signal)]));
  for (const signal of signals) process.removeAllListeners(signal);
  return () => {
    for (const [signal, listeners] of suspended) {
      for (const listener of listeners) process.on(signal, listener);
    }
  };
}
