/** Determines which failure comes first in challenge order, although parts may finish in any order. */
import { PART_IDS } from "@gossip-glomers/challenges";

export class FailureOrder {
  /** For each started part, a promise that resolves to true if the part fails. */
  readonly #failures = new Map<string, Promise<boolean>>();

  /** @param failedIds - the parts that are known to have failed */
  constructor(failedIds: readonly string[]) {
    for (const id of failedIds) this.start(id)(true);
  }

  /**
   * Marks a part as started, and returns a callback for reporting its outcome. The callback ignores repeated
   * calls.
   */
  start(id: string): (hasFailed: boolean) => void {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#failures.set(id, promise);
    return resolve;
  }

  /**
   * Returns false if an earlier part fails. Waits only for parts that have started. Waiting for the others
   * could deadlock, because they may need the caller's job slot.
   */
  async isFirst(id: string): Promise<boolean> {
    for (const earlier of PART_IDS.slice(0, PART_IDS.indexOf(id))) {
      if (await this.#failures.get(earlier)) return false;
    }
    return true;
  }
}
