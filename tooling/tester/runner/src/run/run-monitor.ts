import type { TraceSink } from "@gossip-glomers/trace";

/** Watches a run's events, and aborts its signal with a reason once the run should stop. */
export interface RunMonitor extends TraceSink {
  readonly signal: AbortSignal;
}
