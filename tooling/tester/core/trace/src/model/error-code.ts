import { errorDefinition } from "@gossip-glomers/protocol/internal";

/** Maelstrom reserves error codes 0 to 999. Nodes may define their own codes outside that range. */
const MAX_RESERVED_CODE = 999;

/** Whether the `code` of an error reply is one of Maelstrom's, or a custom one. */
export function isValidErrorCode(code: unknown): boolean {
  // Like Maelstrom, reject floats such as 11.0. A trace stores them as objects, so the type check catches
  // them.
  if (typeof code !== "number" && typeof code !== "bigint") return false;
  return code < 0 || code > MAX_RESERVED_CODE || errorDefinition(Number(code)).name !== "unknown";
}

/**
 * The errors that report the state of a key. They are ordinary results of a read or a cas, so a correct store
 * returns them without any fault.
 */
export const STATE_ERROR_CODES: ReadonlySet<unknown> = new Set([20, 21, 22]);

/** The names of `STATE_ERROR_CODES`, as a history records them. */
export const STATE_ERROR_NAMES: ReadonlySet<unknown> = new Set([
  "key-does-not-exist",
  "key-already-exists",
  "precondition-failed",
]);
