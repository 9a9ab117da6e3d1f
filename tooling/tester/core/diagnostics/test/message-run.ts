/** Builds a run that has only messages. */

import { type Run, runOfEvents, type SendEvent, type TraceEvent } from "@gossip-glomers/trace";

/** Each message arrives before the next is sent, unless it is lost. */
export type ScriptedMessage = readonly [src: string, dest: string, body: SendEvent["body"], outcome?: "lost"];

/** A message's index in the list is its id, and also its time in milliseconds. */
export function runFromMessages(...messages: readonly ScriptedMessage[]): Run {
  return runOfEvents(
    messages.flatMap(([src, dest, body, outcome], id): TraceEvent[] => {
      const at = id * 1_000_000;
      const sent: TraceEvent = { kind: "send", at, id, src, dest, body };
      return outcome === "lost" ? [sent] : [sent, { kind: "recv", at, id }];
    }),
  );
}

export const echo = (msgId: number) => ({ type: "echo", msg_id: msgId });

export const echoOk = (inReplyTo: SendEvent["body"]) => ({ type: "echo_ok", in_reply_to: inReplyTo });
