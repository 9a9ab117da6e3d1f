/**
 * Starts a part's later runs in the background, while its earlier runs are still in progress. Also tracks
 * which runs overlapped, because an overlap can cause a failure in real time.
 */
import { setImmediate } from "node:timers/promises";
import type { PlannedRun } from "@gossip-glomers/challenges";
import type { UnsavedRun } from "../run/run-and-store.ts";
import type { Executor, StartOptions } from "./create-executor.ts";
import { type BackgroundRun, runBeside } from "./run-beside.ts";

export class EarlyRuns {
  readonly #executor: Executor;
  readonly #early = new Map<PlannedRun, BackgroundRun<UnsavedRun>>();
  readonly #running = new Set<PlannedRun>();
  readonly #overlapped = new Set<PlannedRun>();

  constructor(executor: Executor) {
    this.#executor = executor;
  }

  /**
   * Starts a run in the background, once the machine has room for it.
   *
   * @param isDuringSimulation - whether a simulation is running. A simulation keeps a core busy, so we skip
   * the wait for an idle core. We wait only one event-loop turn, to let the current run claim its warm worker
   * first.
   */
  startEarly(planned: PlannedRun, options: StartOptions, isDuringSimulation = false): void {
    if (this.#early.has(planned)) return;
    const run = runBeside(
      (background) => this.#start(planned, { ...options, background }, isDuringSimulation),
      isDuringSimulation ? () => setImmediate(true) : this.#executor.hasRoom,
    );
    this.#early.set(planned, run);
  }

  /** Waits for a run to finish. Starts the run now if it was not started early. */
  async finish(planned: PlannedRun, options: StartOptions): Promise<UnsavedRun> {
    const early = this.#early.get(planned);
    this.#early.delete(planned);
    return (await early?.claim()) ?? this.#start(planned, options);
  }

  hasOverlapped(planned: PlannedRun): boolean {
    return this.#overlapped.has(planned);
  }

  async cancel(): Promise<void> {
    const cancelled = [...this.#early.values()].map((run) => run.cancel());
    this.#early.clear();
    await Promise.all(cancelled);
  }

  #start(planned: PlannedRun, options: StartOptions, isDuringSimulation = false): Promise<UnsavedRun> {
    this.#overlapped.delete(planned);
    this.#running.add(planned);
    if (this.#running.size > 1 || isDuringSimulation)
      for (const run of this.#running) this.#overlapped.add(run);
    return this.#executor.start(planned, options).finally(() => this.#running.delete(planned));
  }
}
