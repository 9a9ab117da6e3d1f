/** Ends a run at the first crash, for runs whose only purpose is to check for one. */
import { RunMonitor } from "@gossip-glomers/engine";
import { hasTimedOut, type TraceEvent } from "@gossip-glomers/trace";

/**
 * During setup, we repeatedly check for an idle CPU core. After this many idle samples (about 2 s), the nodes
 * have had enough CPU, so we consider the setup stalled. We do not wait for Maelstrom's 10 s timeout, because
 * this run only confirms a failure found in virtual time.
 */
const MAX_IDLE_SAMPLES_IN_SETUP = 10;

const STALLED_SETUP = "stopped because a node did not start";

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

export function watchForCrash(options: CrashWatchOptions = {}): CrashWatch {
  return new CrashWatch(options);
}

/** Stops a run when a node exits, does not start, or falls silent. */
class CrashWatch extends RunMonitor {
  readonly #endsAtTimeout: boolean;
  #isInSetup = true;

  constructor({ hasIdleCore, endsAtTimeout = false }: CrashWatchOptions) {
    super();
    this.#endsAtTimeout = endsAtTimeout;
    if (hasIdleCore !== undefined) void this.#watchSetup(hasIdleCore);
  }

  write(event: TraceEvent): void {
    if (event.kind === "op") this.#isInSetup = false;
    if (this.#endsAtTimeout && event.kind === "op" && hasTimedOut(event))
      this.stopRun({ kind: "node failure", text: "stopped because a node did not reply" });
    if ("fault" in event && event.fault.fault === "exited")
      this.stopRun({ kind: "node failure", text: "stopped because a node exited" });
  }

  /** Whether the run was stopped because a node did not start despite an idle core. */
  hasSetupStalled(): boolean {
    return this.stopReason?.text === STALLED_SETUP;
  }

  /** Stops sampling the CPU. Call it when the run has ended. */
  readonly stop = (): void => {
    this.#isInSetup = false;
  };

  async #watchSetup(takeSample: () => Promise<boolean>): Promise<void> {
    let idleSamples = 0;
    while (this.#isInSetup && idleSamples < MAX_IDLE_SAMPLES_IN_SETUP) {
      if (await takeSample()) idleSamples += 1;
    }
    if (this.#isInSetup) this.stopRun({ kind: "node failure", text: STALLED_SETUP });
  }
}
