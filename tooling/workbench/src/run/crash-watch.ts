/** Ends a run that is made only to see whether a node crashes, as soon as one has. */
import type { TraceEvent, TraceSink } from "@gossip-glomers/history";

/**
 * Nodes that are not ready after this many samples with an idle core, or about 2 s, are waiting for something else
 * than a processor. Maelstrom would wait 10 s, which is too long for a failure that virtual time has found already.
 */
const MAX_IDLE_SAMPLES_IN_SETUP = 10;

export interface CrashWatch extends TraceSink {
  /** Is aborted when a node exits, or does not start. */
  readonly signal: AbortSignal;
  stop(): void;
}

/** @param hasIdleCore - takes one sample. Without it, only an exit ends the run. */
export function watchForCrash(hasIdleCore?: () => Promise<boolean>): CrashWatch {
  const controller = new AbortController();
  let isInSetup = true;

  async function watchSetup(takeSample: () => Promise<boolean>): Promise<void> {
    let idleSamples = 0;
    while (isInSetup && idleSamples < MAX_IDLE_SAMPLES_IN_SETUP) {
      if (await takeSample()) idleSamples += 1;
    }
    if (isInSetup) controller.abort("stopped because a node did not start");
  }

  function write(event: TraceEvent): void {
    if (event.kind === "op") isInSetup = false;
    if ("fault" in event && event.fault.fault === "exited") controller.abort("stopped because a node exited");
  }

  function stop(): void {
    isInSetup = false;
  }

  if (hasIdleCore !== undefined) void watchSetup(hasIdleCore);
  return { signal: controller.signal, write, stop };
}
