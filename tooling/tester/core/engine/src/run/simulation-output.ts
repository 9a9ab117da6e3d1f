/** The output of a simulation. It is plain data, so another thread can judge it. */
import type { FatalMistake } from "@gossip-glomers/simulator";
import type { TraceEvent } from "@gossip-glomers/trace";
import type { RunOutcome } from "./outcome.ts";

export interface SimulationOutput extends RunEnding {
  readonly events: readonly TraceEvent[];
}

export interface RunEnding {
  /** Null if the run completed, or if the caller's signal interrupted it. */
  readonly stopReason: StopReason | null;
  /** Whether we delayed messages to test for a storm, and found none. */
  readonly hasDelayedMessages?: boolean;
  /** See `RunResult`. */
  readonly wallClockDay?: string | undefined;
}

/** Why a run did not complete. */
export type StopReason =
  | Interruption
  | OverBudget
  | CrashStop
  /** See `RunConfig.endsAtFatalMistake`. The events up to the mistake get a verdict. */
  | { readonly kind: "ended early"; readonly mistake: FatalMistake }
  /** The simulation failed, probably because the machine was suspended. `judgeRun` then gives no verdict. */
  | { readonly kind: "suspension" };

/** The checkers examine the events so far, but the verdict is unknown. */
export interface Interruption {
  readonly kind: "storm" | "limit" | "node failure";
  /** Completes the sentence "the run was …". */
  readonly text: string;
}

/** Real time would be faster. The events are not judged. */
export interface OverBudget {
  readonly kind: "budget";
  /** A sentence that compares the traffic with the budget. */
  readonly text: string;
}

/** The simulation could not continue. The events are not judged. */
export interface CrashStop {
  readonly kind: "crash";
  readonly crash: Crash;
}

export type Crash = Omit<Extract<RunOutcome, { kind: "crashed" }>, "kind" | "events" | "results">;
