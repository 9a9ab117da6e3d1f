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

/** Whether `sender` is a client that may have timed out, `ageMs` after its request arrived. */
export function hasClientTimedOut(sender: string, requestType: unknown, ageMs: number): boolean {
  if (!isClient(sender)) return false;
  const timeoutMs = requestType === "init" ? INIT_TIMEOUT_MS : CLIENT_TIMEOUT_MS;
  return ageMs > timeoutMs - SAFETY_MARGIN_MS;
}

/** Maelstrom's network also recognises clients by their first letter. */
export function isClient(address: string): boolean {
  return address.startsWith("c");
}
