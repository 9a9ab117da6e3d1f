import type { SimulationBudget } from "@gossip-glomers/engine";

/** Everything in which one kind of guest differs from the others. */
export interface Runtime {
  /** The traffic above which a run is faster in real time. */
  readonly budget: SimulationBudget;
  /** Whether it has goroutines or threads, to which `--preempt` applies. */
  readonly isPreemptible: boolean;
  /** Whether a node can begin real I/O unnoticed, so that only a repeat with `stopsAtRealIo` finds it. */
  readonly mayHideRealIo: boolean;
}
