/** Merges a node's replayed outputs into the recorded trace, so that the checkers can judge them. */
import {
  isExactRecord,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
  withField,
} from "@gossip-glomers/trace";
import type { OutputPair } from "./mock-peers.ts";
import type { Output } from "./transcript.ts";

/**
 * Replaces one node's outputs in a recorded trace by its outputs in a replay.
 *
 * The other nodes' events stay as recorded, so the result shows what this node did, and not how the cluster
 * would have reacted. The clients' operations are also unchanged; `recomputeOperations` updates them.
 *
 *     recorded       replayed    in the result
 *     a message      a message   the new receiver and body, at the recorded times
 *     a message      nothing     no send, receipt or drop of it
 *     a node fault   anything    the recorded fault
 *     a node fault   nothing     no fault
 *     nothing        a message   a new message, which arrives immediately
 *     nothing        a fault     nothing
 */
export function spliceReplay(
  events: readonly TraceEvent[],
  node: string,
  pairs: readonly OutputPair[],
): readonly TraceEvent[] {
  /** The replacement of each recorded message, by id. Null if the message was not sent again. */
  const replacements = new Map<number, Output | null>();
  const vanishedFaultTimes = new Set<Nanoseconds>();
  const newMessages: Output[] = [];
  for (const { original, replayed } of pairs) {
    if (original === null) {
      if (replayed !== null && replayed.receiver !== "") newMessages.push(replayed);
    } else if (original.id !== null) {
      replacements.set(original.id, replayed);
    } else if (replayed === null) {
      vanishedFaultTimes.add(original.at);
    }
  }

  const spliced: TraceEvent[] = [];
  let maxId = 0;
  for (const event of events) {
    if (event.kind === "send") maxId = Math.max(maxId, event.id);
    if (event.kind === "fault" && event.node === node && vanishedFaultTimes.has(event.at)) continue;
    const isMessageEvent = event.kind === "send" || event.kind === "recv" || event.kind === "drop";
    const replacement = isMessageEvent ? replacements.get(event.id) : undefined;
    if (replacement === null) continue;
    spliced.push(
      event.kind === "send" && replacement !== undefined ? replaceMessage(event, replacement) : event,
    );
  }
  if (newMessages.length === 0) return spliced;

  for (const [index, { at, receiver, body }] of newMessages.entries()) {
    const id = maxId + 1 + index;
    spliced.push({ kind: "send", at, id, src: node, dest: receiver, body });
    spliced.push({ kind: "recv", at, id });
  }
  return spliced.sort((a, b) => a.at - b.at);
}

/** Keeps the recorded `msg_id`, because the recorded reply refers to it. */
function replaceMessage(recorded: SendEvent, { receiver, body }: Output): SendEvent {
  const msgId = isExactRecord(recorded.body) ? recorded.body.msg_id : undefined;
  const newBody = msgId !== undefined && isExactRecord(body) ? withField(body, "msg_id", msgId) : body;
  return { ...recorded, dest: receiver, body: newBody };
}
