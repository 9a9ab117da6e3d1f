/** Ends a run at the first crash, for runs whose only purpose is to check for one. */
import { hasTimedOut, type TraceEvent } from "@gossip-glomers/trace";
import type { RunMonitor } from "./run-monitor.ts";

/**
 * During setup, we repeatedly check for an idle CPU core. After this many idle samples (about 2 s), the nodes
 * have had enough CPU, so we consider the setup stalled. We do not wait for Maelstrom's 10 s timeout, because
 * this run only confirms a failure found in virtual time.
 */
const MAX_IDLE_SAMPLES_IN_SETUP = 10;

const STALLED_SETUP = "stopped because a node did not start";

/** Stops a run when a node exits, does not start, or falls silent. */
export interface CrashWatch extends RunMonitor {
  /** Whether the run was aborted because a node did not start despite an idle core. */
  hasSetupStalled(): boolean;
  stop(): void;
}

/** By default, only a node's exit ends the run. */
interface CrashWatchOptions {
  /** Checks whether a core is idle. Pass this to also end the run when a node fails to start. */
  readonly hasIdleCore?: () => Promise<boolean>;
  /**
   * Whether an unanswered request ends the run. A timeout is the only symptom of a process in an endless
   * loop.
   */
  readonly endsAtTimeout?: boolean;
}

export function watchForCrash({ hasIdleCore, endsAtTimeout = false }: CrashWatchOptions = {}): CrashWatch {
  const controller = new AbortController();
  let isInSetup = true;

  async function watchSetup(takeSample: () => Promise<boolean>): Promise<void> {
    let idleSamples = 0;
    while (isInSetup && idleSamples < MAX_IDLE_SAMPLES_IN_SETUP) {
      if (await takeSample()) idleSamples += 1;
    }
    if (isInSetup) controller.abort(STALLED_SETUP);
  }

  function write(event: TraceEvent): void {
    if (event.kind === "op") isInSetup = false;
    if (endsAtTimeout && event.kind === "op" && hasTimedOut(event))
      controller.abort("stopped because a node did not reply");
    if ("fault" in event && event.fault.fault === "exited") controller.abort("stopped because a node exited");
  }

  function stop(): void {
    isInSetup = false;
  }

  if (hasIdleCore !== undefined) void watchSetup(hasIdleCore);
  const { signal } = controller;
  return { signal, write, stop, hasSetupStalled: () => signal.reason === STALLED_SETUP };
}
