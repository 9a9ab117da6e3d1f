/** Options that all checkers share. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { SearchMonitor } from "../search-budget.ts";

/** Which tool made a run. A bare history is a history file without a trace, results, a journal or logs. */
export type RunOrigin = "glomers" | "maelstrom" | "other jepsen test" | "bare history";

export interface CheckOptions {
  /**
   * Whether to give Maelstrom's verdict, including its quirks. Otherwise the verdict follows the model's
   * definition.
   */
  readonly maelstromCompat: boolean;
  /** The default is "glomers". */
  readonly origin?: RunOrigin;
  /** Every read of a set or a counter must show the adds that were acknowledged before it began. */
  readonly forbidsStaleReads?: boolean;
  /** The longest delay of the tester's own timers, if the run was in real time. */
  readonly lateness?: Nanoseconds;
  readonly monitor?: SearchMonitor;
}
