/**
 * Maelstrom's services as state machines, without a network.
 *
 * They are generic in their values. A test stores what `JSON.parse` returns, while the simulator must tell 1
 * from 1.0 and keep large integers exact, as Maelstrom does.
 */

/** A request without its envelope. As in Maelstrom, a missing field counts as null. */
export type ServiceRequest<Value> = { readonly [field: string]: Value | null | undefined };

/** A reply without `in_reply_to`. */
export type ServiceReply<Value> = { readonly [field: string]: Value | string | number | null };

/** Handles a request from `src`. A request of an unknown type has no effect, and the result is undefined. */
export type Service<Value> = (src: string, request: ServiceRequest<Value>) => ServiceReply<Value> | undefined;

/** All that a store needs to know about its keys and values. */
export interface ValueType<Value> {
  areEqual(a: Value | null, b: Value | null): boolean;
  /** Two values must have the same encoding exactly if they are equal. */
  encode(value: Value | null): string;
  /** Formats a value for the text of an error. */
  format(value: Value | null): string;
}

/** Returns a uniformly random integer in [0, bound). */
export type Draw = (bound: number) => number;
