/** Matches each retry with the error that caused it, so that crash-loops.ts can follow one loop among many. */
import { getOrAdd, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { printWithoutIds } from "./polls.ts";

export interface RetryLoop {
  /** The latest attempt. */
  request: SendEvent;
  /** How long the error for that attempt is held back. */
  delay: Nanoseconds;
  /** When the sender received that error. Null until then. */
  failedAt: Nanoseconds | null;
}

interface Link {
  /** The loops of each request body, in the order of their errors. */
  readonly queuesByContent: Map<string, RetryLoop[]>;
  /** The queue that received the latest error. */
  latestQueue: RetryLoop[];
}

/** The loops that have received an error, and have not retried yet. */
export class WaitingLoops {
  readonly #links = new Map<string, Link>();

  add(loop: RetryLoop, failedAt: Nanoseconds): void {
    const { src, dest } = loop.request;
    const link = getOrAdd(
      this.#links,
      `${src} ${dest}`,
      (): Link => ({ queuesByContent: new Map(), latestQueue: [] }),
    );
    loop.failedAt = failedAt;
    link.latestQueue = getOrAdd(link.queuesByContent, printWithoutIds(loop.request), (): RetryLoop[] => []);
    link.latestQueue.push(loop);
  }

  /**
   * Removes and returns the loop that a request continues. Returns undefined if the request starts a new loop.
   *
   * @param isForClient - whether the sender has just received a client's request. A second "add 1" must not be
   * mistaken for a late retry of the first.
   */
  take(request: SendEvent, isForClient: boolean): RetryLoop | undefined {
    const link = this.#links.get(`${request.src} ${request.dest}`);
    if (link === undefined) return undefined;
    const sameContent = link.queuesByContent.get(printWithoutIds(request)) ?? [];
    // Accept another body in an immediate retry, because a node may send its current state each time.
    for (const queue of [sameContent, link.latestQueue]) {
      if (queue.at(-1)?.failedAt === request.at) return queue.pop();
    }
    return isForClient ? undefined : sameContent.shift();
  }
}
