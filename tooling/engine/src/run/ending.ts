/** How a run ended: with a verdict, or crashed. */
import type { Finding, Run, Validity } from "@gossip-glomers/checkers";
import type { DatumRecord, Nanoseconds, TraceEvent, TraceHeader } from "@gossip-glomers/history";

export type Ending = {
  /** All that happened. */
  readonly events: readonly TraceEvent[];
  /** Maelstrom's results.edn. */
  readonly results: DatumRecord;
} & (
  | { readonly kind: "judged"; readonly judged: Judged }
  | { readonly kind: "crashed"; readonly reason: string }
);

/** A run that was judged: all that a report, a page or a test may want to know of it. */
export interface Judged {
  /** What was run. */
  readonly header: TraceHeader;
  readonly valid: Validity;
  /** The content of results.edn. */
  readonly results: DatumRecord;
  readonly findings: readonly Finding[];
  readonly run: Run;
  /** What the machine had to bear; null if nobody watched it. */
  readonly machineLoad: MachineLoad | null;
  /** When the last event happened. */
  readonly duration: Nanoseconds;
  /** Why the run was ended early; null if it was not. */
  readonly interrupted: string | null;
  /** Whether Maelstrom would have judged nothing, because a node had exited by itself. */
  readonly crashed: boolean;
  /** The command line that repeats the run. */
  readonly again: string;
}

/** How busy the machine was during a run in real time. */
export interface MachineLoad {
  /** How many seconds were looked at. */
  readonly seconds: number;
  /** The latest that a timer fired, in milliseconds. */
  readonly latestMs: number;
  /** Seconds in which hardly any processor was idle. */
  readonly starvedSeconds: number;
}
