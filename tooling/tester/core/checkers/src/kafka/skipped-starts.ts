/**
 * `poll-skips-first`: a reply to a poll starts past an acknowledged message. For example, the poll asks for
 * offset 3 and the reply starts at 4, although message 3 was acknowledged before. The client moves on, and
 * never gets that message.
 *
 * Jepsen detects a skip only between two messages that a client received. A history does not record the
 * requested offsets, so this needs the run's messages.
 */
import {
  bodyField,
  isClient,
  isExactList,
  isExactRecord,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import type { Identity } from "../datum/identity.ts";
import type { LogAnalysis } from "./analysis.ts";
import type { LogCase } from "./cases.ts";
import { readOffsets } from "./commits.ts";

export function findSkippedStarts(log: LogAnalysis): readonly LogCase[] {
  const polls = new Map<string, SendEvent>();
  const cases: LogCase[] = [];
  for (const message of log.run.messages.values()) {
    const type = typeOf(message);
    if (type === "poll" && isClient(message.src)) polls.set(message.src, message);
    const request = type === "poll_ok" ? polls.get(message.dest) : undefined;
    if (request === undefined || bodyField(request, "msg_id") !== bodyField(message, "in_reply_to")) continue;
    const logs = bodyField(message, "msgs");
    if (!isExactRecord(logs)) continue;
    for (const [key, offset] of readOffsets(request)) {
      const entries = logs[key];
      const firstEntry = isExactList(entries) ? entries[0] : undefined;
      const firstOffset = isExactList(firstEntry) ? firstEntry[0] : undefined;
      if (typeof firstOffset !== "number" || firstOffset <= offset) continue;
      const value = findAcknowledgedValue(log, key, offset, firstOffset, request);
      if (value === undefined) continue;
      cases.push({
        record: () => ({ key, offset, node: message.src }),
        size: 1,
        key,
        values: [value],
        operations: [],
        at: message.at,
      });
    }
  }
  return cases;
}

/**
 * Finds a message from offset `from` up to but excluding `to`, that was acknowledged before `poll` was sent.
 */
function findAcknowledgedValue(
  { orders, writerOf }: LogAnalysis,
  key: string,
  from: number,
  to: number,
  poll: SendEvent,
): Identity | undefined {
  for (const { offset, values } of orders.get(key)?.log ?? []) {
    if (offset >= to) break;
    const [value = null] = values;
    const send = writerOf.get(key)?.get(value)?.operation;
    if (offset >= from && send?.type === "ok" && send.time < poll.at) return value;
  }
  return undefined;
}
