/** Queues a node's messages and timers while it is paused, and releases them in order when it resumes. */
import type { Clock } from "../../clock/clock.ts";

/** The delivery of a message, or the firing of a timer. */
type Task = () => void;

export class PauseGate {
  readonly #clock: Clock;
  #queue: Task[] = [];
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Runs `task` now, or queues it if the gate is closed or earlier tasks are still waiting. */
  runWhenOpen(task: Task): void {
    if (this.#isClosed || this.#queue.length > 0) this.#queue.push(task);
    else task();
  }

  close(): void {
    this.#isClosed = true;
  }

  open(): void {
    if (!this.#isClosed) return;
    this.#isClosed = false;
    this.#releaseNext();
  }

  /**
   * Runs each queued task in a separate clock event, just as on an unpaused node. One task's microtasks then
   * finish before the next task starts.
   */
  #releaseNext(): void {
    if (this.#queue.length === 0) return;
    this.#clock.schedule(this.#clock.now(), () => {
      // The gate was closed again. The next `open` continues with the queue.
      if (this.#isClosed) return;
      const task = this.#queue.shift();
      try {
        task?.();
      } finally {
        this.#releaseNext();
      }
    });
  }
}
