/**
 * Tells the errors of a node's own calls from those that its handlers create.
 *
 * A definite error says that one request had no effect. If a call fails after its handler has changed
 * something, that is true of the call, but false of the client's request. The node cannot see what a handler has
 * changed, so it passes a call's definite error on only if the handler says so with `forwardError`.
 */

// The symbol comes from the global registry, because a process may hold two copies of this package.
const CALL_ERROR: symbol = Symbol.for("@gossip-glomers/protocol/CallError");

/**
 * Marks an error as the result of a call, and returns it. If it is definite and escapes a handler, the client
 * gets error 13, unless the handler uses `forwardError`. The mark is not enumerable, so the error still equals
 * an unmarked one with the same code and text.
 */
export function markCallError<E extends Error>(error: E): E {
  return Object.defineProperty(error, CALL_ERROR, { value: true });
}

export function isCallError(error: Error): boolean {
  return CALL_ERROR in error;
}
