/**
 * Detects stuck code: code that has done too much work without making progress.
 *
 * Work is measured in the code's own resource use, such as thread CPU time or loop iterations. With
 * wall-clock time, code would also look stuck in a suspended process or on a busy machine.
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
