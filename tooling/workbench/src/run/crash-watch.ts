/** Ends a run at the first crash, for runs whose only purpose is to check for one. */
import { hasTimedOut, type TraceEvent, type TraceSink } from "@gossip-glomers/history";

/**
 * A setup counts as stalled after this many samples with an idle core (about 2 s), because the nodes are then
 * not short of CPU. Maelstrom would wait 10 s, which is too long just to confirm a failure from virtual time.
 */
const MAX_IDLE_SAMPLES_IN_SETUP = 10;

const STALLED_SETUP = "stopped because a node did not start";

export interface CrashWatch extends TraceSink {
  /** Is aborted when a node exits, does not start, or falls silent. */
  readonly signal: AbortSignal;
  /** Whether it was aborted for a node that did not start, although a processor was idle. */
  hasSetupStalled(): boolean;
  stop(): void;
}

/** By default, only a node's exit ends the run. */
interface CrashWatchOptions {
  /** Samples whether a core is idle. If given, a node that does not start ends the run. */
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
