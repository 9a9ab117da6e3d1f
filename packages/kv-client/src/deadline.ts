import type { Runtime } from "@gossip-glomers/protocol";

/**
 * Maelstrom's clients time out after 5 s, and after one late reply Maelstrom stops reading from the node. The
 * margin of 500 ms is needed because a node can only count from when it receives a request, which may have
 * been queued behind a delayed message on the same link.
 */
const DEFAULT_DURATION_MS = 4_500;

/**
 * A deadline shared by all calls that serve one client request. Each call may take four seconds by default,
 * so two in a row could outlast the client's timeout. Create the deadline at the start of the handler.
 *
 * @example
 * ```ts
 * const store = seqKv<number>(node);
 * node.on(gCounter.read, async () => {
 *   const deadline = new Deadline(node.runtime);
 *   await store.sync(deadline.asOption());
 *   return { value: await store.readOr("total", 0, deadline.asOption()) };
 * });
 * ```
 * @category Options and deadlines
 */
export class Deadline {
  readonly #runtime: Pick<Runtime, "now">;
  readonly #expiresAt: number;

  /** @param durationMs how long all calls together may take. Default: 4500. */
  constructor(runtime: Pick<Runtime, "now">, durationMs: number = DEFAULT_DURATION_MS) {
    this.#runtime = runtime;
    this.#expiresAt = runtime.now() + durationMs;
  }

  /** The remaining time in milliseconds, or 0 if the deadline has passed. */
  get leftMs(): number {
    return Math.max(0, this.#expiresAt - this.#runtime.now());
  }

  /** Returns the options that limit a call to the remaining time. With none left, the call sends nothing. */
  asOption(): { readonly deadlineMs: number } {
    return { deadlineMs: this.leftMs };
  }
}
