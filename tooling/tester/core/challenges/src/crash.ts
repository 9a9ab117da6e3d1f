/** Summarises how a run crashed, for the verdict and the retry rules. */
import { getStatus, type UnexplainedOutcome } from "@gossip-glomers/engine/data";

export interface CrashFacts {
  /**
   * - `setup`: a node could not be set up.
   * - `stopped`: the run had to be stopped after setup, for example because of an endless loop.
   * - `exit`: any other crash. Usually, a node exited.
   */
  readonly kind: "exit" | "setup" | "stopped";
  /** Whether the run was stopped during a message storm. */
  readonly isStorm: boolean;
  /** Whether the run exceeded its time, memory or output limit. */
  readonly hasExceededLimit: boolean;
}

/** A crash about which we have no further details. */
export const PLAIN_CRASH: CrashFacts = { kind: "exit", isStorm: false, hasExceededLimit: false };

export function findCrash(outcome: UnexplainedOutcome): CrashFacts | undefined {
  if (outcome.kind === "judged") return getStatus(outcome) === "crashed" ? PLAIN_CRASH : undefined;
  const { hasSetupFailed = false, isStorm = false, hasExceededLimit = false } = outcome;
  return { kind: hasSetupFailed ? "setup" : "stopped", isStorm, hasExceededLimit };
}
