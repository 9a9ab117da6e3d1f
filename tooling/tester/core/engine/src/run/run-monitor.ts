import type { TraceEvent, TraceSink } from "@gossip-glomers/trace";
import type { Interruption, OverBudget } from "./simulation-output.ts";

/** Watches a run's events, and aborts its signal once the run should stop. */
export abstract class RunMonitor implements TraceSink {
  readonly #controller = new AbortController();
  readonly signal: AbortSignal = this.#controller.signal;
  /** Null until the monitor stops the run. */
  stopReason: Interruption | OverBudget | null = null;

  abstract write(event: TraceEvent): void;

  /** Only the first reason counts. */
  protected stopRun(reason: Interruption | OverBudget): void {
    this.stopReason ??= reason;
    this.#controller.abort(reason.text);
  }
}
