/** Lets handlers wait for a change of state without polling, like a condition variable with a timeout. */
import type { Node } from "../node/node.ts";

export class Conditions {
  readonly #node: Node;
  readonly #checks = new Set<() => void>();

  constructor(node: Node) {
    this.#node = node;
  }

  /** Resolves to true once `isMet` holds, now or at a `recheck`, and to false after `timeoutMs`. */
  waitUntil(isMet: () => boolean, timeoutMs: number): Promise<boolean> {
    if (isMet()) return Promise.resolve(true);
    return new Promise((resolve) => {
      const settle = (result: boolean): void => {
        timer.cancel();
        this.#checks.delete(check);
        resolve(result);
      };
      const check = (): void => {
        if (isMet()) settle(true);
      };
      const timer = this.#node.after(timeoutMs, () => settle(false));
      this.#checks.add(check);
    });
  }

  /** Wakes the waiters whose conditions now hold. */
  recheck(): void {
    for (const check of this.#checks) check();
  }
}
