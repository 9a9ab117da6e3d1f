/** Options that all checkers share. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { SearchMonitor } from "../search-budget.ts";

export interface CheckOptions {
  /**
   * Whether to give Maelstrom's verdict, including its quirks. Otherwise the verdict follows the model's
   * definition.
   */
  readonly maelstromCompat: boolean;
  /** Whether the input is a standalone Jepsen-style history, rather than a full glomers or Maelstrom run. */
  readonly isBareHistory?: boolean;
  /** Every read of a set or a counter must show the adds that were acknowledged before it began. */
  readonly forbidsStaleReads?: boolean;
  /** The longest delay of the tester's own timers, if the run was in real time. */
  readonly lateness?: Nanoseconds;
  readonly monitor?: SearchMonitor;
}
