/** Options that all checkers share. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { SearchMonitor } from "../search-budget.ts";

export interface CheckOptions {
  /** Give Maelstrom's verdict, quirks included, instead of the one that follows from the definition. */
  readonly maelstromCompat: boolean;
  /** The input is only a history, as Jepsen's checkers take it, and not a run of glomers or Maelstrom. */
  readonly isBareHistory?: boolean;
  /** Every read of a set or a counter must show the adds that were acknowledged before it began. */
  readonly forbidsStaleReads?: boolean;
  /** The longest delay of the workbench's own timers, if the run was in real time. */
  readonly lateness?: Nanoseconds;
  /** The run had `--official-figures`, so its final phase is left out of the figures. */
  readonly officialFigures?: boolean;
  readonly monitor?: SearchMonitor;
}
