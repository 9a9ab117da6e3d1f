/** The types of invariants over messages. cli/src/simulate/api.ts publishes the same ones to users. */
import type { Json } from "@gossip-glomers/protocol";

export interface ObservedMessage {
  /** Unique in the run. It is not the body's `msg_id`. */
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly body: { readonly [field: string]: Json };
}

/** `at` is in milliseconds since the start of the run. */
export type Observation =
  | { readonly kind: "send" | "deliver"; readonly at: number; readonly message: ObservedMessage }
  | { readonly kind: "restart"; readonly at: number; readonly node: string };

/**
 * Each function creates an event listener for one run. Users write the listeners, so we must validate what
 * they return.
 */
export type Invariants = { readonly [name: string]: () => (event: Observation) => unknown };
