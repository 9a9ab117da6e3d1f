/** Tells which failure is the first in the order of the challenges, although rows may be decided in any order. */
import { CHALLENGE_IDS } from "@gossip-glomers/engine";

export class FailureOrder {
  /** Whether each row that has started fails. */
  readonly #failures = new Map<string, Promise<boolean>>();

  /** @param failedIds - the rows that are known to have failed */
  constructor(failedIds: readonly string[]) {
    for (const id of failedIds) this.start(id)(true);
  }

  /** Returns the function that takes the row's outcome. Only its first call counts. */
  start(id: string): (hasFailed: boolean) => void {
    let settle = (_hasFailed: boolean): void => {};
    const outcome = new Promise<boolean>((resolve) => {
      settle = resolve;
    });
    this.#failures.set(id, outcome);
    return settle;
  }

  /** Waits for the earlier rows that have started. A row that has not may need the caller's job. */
  async isFirst(id: string): Promise<boolean> {
    for (const earlier of CHALLENGE_IDS.slice(0, CHALLENGE_IDS.indexOf(id))) {
      if (await this.#failures.get(earlier)) return false;
    }
    return true;
  }
}
