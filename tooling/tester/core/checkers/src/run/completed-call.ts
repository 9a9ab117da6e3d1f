import type { Operation } from "@gossip-glomers/trace";

/** An invocation and its completion. The completion may have any type: `ok`, `fail` or `info`. */
export interface CompletedCall {
  readonly invocation: Operation;
  readonly completion: Operation;
}
