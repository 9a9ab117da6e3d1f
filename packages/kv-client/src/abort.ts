/** Cancellation of an operation by an `AbortSignal`. */
import { whenAborted } from "@gossip-glomers/protocol";

/**
 * Carries a signal's reason up to `Operation.run`, which unwraps it. The reason can be any value, including
 * an `RpcError`. Unwrapped, that would be mistaken for the service's reply: retried, or taken as proof that
 * nothing was written.
 */
export class Aborted {
  readonly reason: unknown;

  constructor(reason: unknown) {
    this.reason = reason;
  }
}

/** Calls `listener` on abort, or immediately if already aborted. Returns a function that unsubscribes. */
export function onAbort(signal: AbortSignal | undefined, listener: (reason: unknown) => void): () => void {
  if (signal === undefined) return () => {};
  if (!signal.aborted) return whenAborted(signal, () => listener(signal.reason));
  listener(signal.reason);
  return () => {};
}
