/**
 * Finds the requests that timed out in Maelstrom's queue, if the node's calls do not rule out such a wait.
 *
 * A request that arrives right behind a peer's message, after 5 s of silence, has either waited for that long
 * or followed the message by chance. The rest of the burst tells which. Maelstrom removes a client that has timed
 * out when it replaces that client, and the new client's first request then waits in the same queue.
 *
 * So the node holds such a request until the burst is over, and withholds the reply if a new client follows.
 */
import type { Timers } from "../timers.ts";
import { BURST_GAP_MS } from "./queueing.ts";

export class HeldRequests<Request> {
  readonly #timers: Timers;
  readonly #onRelease: (request: Request, isAbandoned: boolean) => void;
  readonly #requests: Request[] = [];
  /** How many of `#requests` arrived before the latest new client. */
  #abandonedCount = 0;

  constructor(timers: Timers, onRelease: (request: Request, isAbandoned: boolean) => void) {
    this.#timers = timers;
    this.#onRelease = onRelease;
  }

  hold(request: Request): void {
    if (this.#requests.length === 0) this.#timers.after(BURST_GAP_MS, () => this.release());
    this.#requests.push(request);
  }

  recordNewClient(): void {
    this.#abandonedCount = this.#requests.length;
  }

  release(): void {
    const abandonedCount = this.#abandonedCount;
    this.#abandonedCount = 0;
    for (const [index, request] of this.#requests.splice(0).entries()) {
      this.#onRelease(request, index < abandonedCount);
    }
  }
}
