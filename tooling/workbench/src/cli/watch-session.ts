/** The state that a watch's runner keeps from one round to the next. */
import { type GuestPool, GuestWorker, type WorkerOptions } from "@gossip-glomers/guests/node";

export class WatchSession {
  /** Set this once the user's JavaScript has been resolved. Node caches modules and their paths for good. */
  hasStaleModules = false;

  /** Whether the watch has keys. They replace the commands that lead to a hint, or to another part. */
  hasKeys = false;

  /** The id of the part whose failure this round has reported. The keys then give its hints and its task. */
  reportedPartId: string | null = null;

  /** Tells the watch of a run's folder, which a later round may then replace. */
  readonly claimRun: (folder: string) => void;

  #worker: GuestWorker | null = null;
  #borrower: GuestPool | null = null;

  constructor(claimRun: (folder: string) => void) {
    this.claimRun = claimRun;
  }

  /** Returns the worker of an earlier round, in which V8 has already optimized the simulator, or else a new one. */
  getWorker(options: WorkerOptions): GuestWorker {
    this.reclaimWorker();
    if (this.#worker === null || this.#worker.hasEnded) this.#worker = new GuestWorker(options);
    return this.#worker;
  }

  /** Notes that the worker now belongs to a pool. */
  lendWorker(pool: GuestPool): void {
    this.#worker = null;
    this.#borrower = pool;
  }

  /** Call this after each round, because a pool ends a worker that stays idle. */
  reclaimWorker(): void {
    this.#worker ??= this.#borrower?.takeIdleWorker() ?? null;
    this.#borrower = null;
  }
}
