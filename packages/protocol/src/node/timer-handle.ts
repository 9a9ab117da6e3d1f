import type { Timer } from "../runtime.ts";

/**
 * The timer that a node returns. It has no enumerable fields, so a one-line handler that returns one by
 * accident, such as `() => node.every(200, gossip)`, adds nothing to its reply.
 */
export class TimerHandle implements Timer {
  readonly #cancel: () => void;

  constructor(cancel: () => void) {
    this.#cancel = cancel;
  }

  /** A getter instead of a method, so that `timer.cancel` also works as a callback. */
  get cancel(): () => void {
    return this.#cancel;
  }
}
