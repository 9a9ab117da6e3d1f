/**
 * Maelstrom's error codes.
 *
 * A definite error guarantees that the operation did not happen and never will. After an indefinite error the
 * outcome is unknown, and a checker must allow for both possibilities.
 */

/**
 * Names of the codes, and `unknown` for every other code.
 * @category Handling errors
 */
export type ErrorName =
  | "timeout"
  | "node-not-found"
  | "not-supported"
  | "temporarily-unavailable"
  | "malformed-request"
  | "crash"
  | "abort"
  | "key-does-not-exist"
  | "key-already-exists"
  | "precondition-failed"
  | "txn-conflict"
  | "unknown";

/**
 * One of Maelstrom's error codes.
 * @category Handling errors
 */
export interface ErrorDefinition {
  readonly code: number;
  readonly name: ErrorName;
  /** Whether the operation is guaranteed not to have happened. */
  readonly definite: boolean;
  readonly description: string;
}

function defineError(code: number, name: ErrorName, definite: boolean, description: string): ErrorDefinition {
  return { code, name, definite, description };
}

/**
 * All codes with a name, in ascending order.
 * @category Handling errors
 */
export const errorRegistry: readonly ErrorDefinition[] = [
  defineError(0, "timeout", false, "No reply arrived in time."),
  defineError(1, "node-not-found", true, "The receiver does not exist."),
  defineError(10, "not-supported", true, "The node does not support this type of request."),
  defineError(
    11,
    "temporarily-unavailable",
    true,
    "The node cannot handle the request now and did nothing; try again later.",
  ),
  defineError(12, "malformed-request", true, "The request violates its schema."),
  defineError(
    13,
    "crash",
    false,
    "An unexpected error occurred in the node; the operation may have happened.",
  ),
  defineError(14, "abort", true, "The operation was aborted and has no effect."),
  defineError(20, "key-does-not-exist", true, "The key does not exist."),
  defineError(21, "key-already-exists", true, "The key already exists."),
  defineError(
    22,
    "precondition-failed",
    true,
    "A condition of the request is not met, such as the expected value of a compare-and-set.",
  ),
  defineError(
    30,
    "txn-conflict",
    true,
    "The transaction was aborted because of a conflict with another one.",
  ),
];

const byCode: ReadonlyMap<unknown, ErrorDefinition> = new Map(
  errorRegistry.map((definition) => [definition.code, definition]),
);

/**
 * Looks up a code. As in Maelstrom, an unregistered code is `unknown` and indefinite. That includes custom
 * codes, which start at 1000.
 * @category Handling errors
 */
export function errorDefinition(code: number): ErrorDefinition {
  return (
    byCode.get(code) ??
    defineError(code, "unknown", false, "A code without an entry in Maelstrom's registry.")
  );
}
