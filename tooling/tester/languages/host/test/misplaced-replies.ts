import { bodyField, type TraceEvent } from "@gossip-glomers/trace";
import type { Recorder } from "../src/record/recorder.ts";

/**
 * For a node that sends one reply to each request, lists the executions that contain several replies, or the
 * reply to another message than their own.
 */
export function listMisplacedReplies(
  recorder: Pick<Recorder, "select">,
  events: readonly TraceEvent[],
): string[] {
  const messages = new Map(events.filter((event) => event.kind === "send").map((sent) => [sent.id, sent]));
  const problems: string[] = [];
  for (const { message, lines } of recorder.select({ messages: new Set(messages.keys()), visits: [] })) {
    const replies = lines.flatMap((line) => line.messages).flatMap((id) => messages.get(id) ?? []);
    const request = messages.get(message ?? -1);
    const answersOther = replies.some(
      (reply) =>
        request !== undefined &&
        (reply.dest !== request.src || bodyField(reply, "in_reply_to") !== bodyField(request, "msg_id")),
    );
    if (replies.length > 1 || answersOther) problems.push(`${message} sends ${replies.map(({ id }) => id)}`);
  }
  return problems;
}
