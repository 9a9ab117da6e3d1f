/**
 * Decides that code is stuck: it has worked for too long without progress.
 *
 * Work is what the code itself has consumed, such as its thread's CPU time or its loop iterations. The wall
 * clock would also count a suspended process or a busy machine against it.
 */
export class StallDetector {
  readonly #workLimit: number;
  #activity: number | null = null;
  #work = 0;

  constructor(workLimit: number) {
    this.#workLimit = workLimit;
  }

  /**
   * Returns whether the work spent on the current activity has reached the limit.
   *
   * @param activity - identifies what the code is doing, and changes with progress. Null if it is idle.
   * @param work - the work done since the previous call. It counts only if the activity has not changed.
   */
  observe(activity: number | null, work: number): boolean {
    const isUnchanged = activity !== null && activity === this.#activity;
    this.#activity = activity;
    this.#work = isUnchanged ? this.#work + work : 0;
    return this.#work >= this.#workLimit;
  }
}
