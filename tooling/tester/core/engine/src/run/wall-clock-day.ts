/** Decides whether a failure report should mention the simulated date. */
import {
  isExactRecord,
  isNode,
  printExactJson,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";

/**
 * Matches a date, or a number with at least seven digits. The minimum is low enough to match timestamps that
 * were truncated to 32 bits.
 */
const TIMESTAMP = /\d{7}|\d{4}-\d\d-\d\d/;

/**
 * Whether a node's message may contain a wall-clock time. Most nodes read the clock only for logs and
 * timeouts, where the date does not matter.
 */
export function maySendWallTime(run: Run): boolean {
  for (const message of run.messages.values()) {
    if (isNode(message.src) && mayCarryWallTime(message)) return true;
  }
  return false;
}

function mayCarryWallTime(message: SendEvent): boolean {
  // Assume that a generated id contains the time, because we cannot recognise every encoding.
  if (typeOf(message) === "generate_ok") return true;
  if (!isExactRecord(message.body)) return false;
  const { msg_id: _id, in_reply_to: _requestId, ...fields } = message.body;
  return TIMESTAMP.test(printExactJson(fields));
}
