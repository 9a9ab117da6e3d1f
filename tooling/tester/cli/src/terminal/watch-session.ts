/**
 * The state that persists between the rounds (reruns) of `--watch`, in the child process that executes them.
 */
import { SimulationWorker, type WorkerOptions } from "@gossip-glomers/host/worker/simulation-worker";
import type { WorkerPool } from "@gossip-glomers/host/worker/worker-pool";

export class WatchSession {
  /**
   * Set this after resolving the user's JavaScript. Node caches modules and their paths until it exits, so
   * later rounds would see stale code.
   */
  hasStaleModules = false;

  /**
   * Whether keyboard shortcuts are available. If so, we do not print the commands for getting a hint or
   * moving to another part.
   */
  hasKeys = false;

  /** The part that this round reported as failed. The hint and task shortcuts apply to it. */
  reportedPartId: string | null = null;

  /** Registers a run's folder with the watcher, so that a later round may replace it. */
  readonly claimRun: (folder: string) => void;

  #worker: SimulationWorker | null = null;
  #borrower: WorkerPool | null = null;

  constructor(claimRun: (folder: string) => void) {
    this.claimRun = claimRun;
  }

  /**
   * Returns a worker. Reuses an earlier round's worker if possible, because V8 has already optimized the
   * simulator there.
   */
  getWorker(options: WorkerOptions): SimulationWorker {
    this.reclaimWorker();
    if (this.#worker === null || this.#worker.hasEnded) this.#worker = new SimulationWorker(options);
    return this.#worker;
  }

  /** Notes that the worker now belongs to a pool. */
  lendWorker(pool: WorkerPool): void {
    this.#worker = null;
    this.#borrower = pool;
  }

  /** Takes the worker back. Call this after each round, because the pool terminates idle workers. */
  reclaimWorker(): void {
    this.#worker ??= this.#borrower?.takeIdleWorker() ?? null;
    this.#borrower = null;
  }
}
