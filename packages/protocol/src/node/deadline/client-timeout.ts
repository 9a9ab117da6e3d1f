/**
 * The timeouts of Maelstrom's clients.
 *
 * Maelstrom removes a client that has timed out. If a node then replies to that client, Maelstrom permanently
 * stops reading the node's output. Sending a late reply would therefore lose all later replies. Dropping it
 * costs nothing.
 */

/** How long a client waits for a reply. */
export const CLIENT_TIMEOUT_MS = 5_000;

/** How long Maelstrom waits for `init_ok`. */
const INIT_TIMEOUT_MS = 10_000;

/** Allows for transit time: the client's timer started before the node read the request. */
const SAFETY_MARGIN_MS = 100;

/** Each of Maelstrom's clients counts its requests from here. */
export const FIRST_CLIENT_MSG_ID = 1;

/** Whether a client may have timed out, `ageMs` after it sent its request. */
export function hasClientTimedOut(requestType: unknown, ageMs: number): boolean {
  const timeoutMs = requestType === "init" ? INIT_TIMEOUT_MS : CLIENT_TIMEOUT_MS;
  return ageMs > timeoutMs - SAFETY_MARGIN_MS;
}

/** Maelstrom's network recognises clients by their first letter. A node that `init` lists is never a client. */
export function isClient(address: string, nodeIds: readonly string[]): boolean {
  return address.startsWith("c") && !nodeIds.includes(address);
}
