/** Shows a `msg_id` that a node gave to different requests. Steps leave that field out, but replies name it. */
import {
  bodyField,
  isClient,
  Journal,
  listCrashes,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { fingerprintFields } from "../evidence/message-body.ts";
import type { Step } from "../finding/story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Returns a line about the first request among the steps that shares its id, or none. */
export function describeReusedId(run: Run, steps: readonly Step[]): readonly Phrase[] {
  const journal = Journal.of(run);
  for (const { message: id } of steps) {
    const message = id === undefined ? undefined : run.messages.get(id);
    const msgId = message && readRequestId(message);
    if (message === undefined || msgId === undefined || isClient(message.src)) continue;
    const sharing = journal
      .sentBy(message.src)
      .filter((other) => readRequestId(other) === msgId && !hasRestartedBetween(run, message, other));
    // A retry may keep its id, and an id that no reply names has no effect.
    const count = new Set(sharing.map(identifyRequest)).size;
    if (count === 1 || sharing.every((request) => journal.replyTo(request) === undefined)) continue;
    return [phrase("detail-msg-id-reused", { node: message.src, msgId, count, messageId: message.id })];
  }
  return [];
}

function readRequestId(message: SendEvent): number | undefined {
  const msgId = bodyField(message, "msg_id");
  return typeof msgId === "number" && bodyField(message, "in_reply_to") === undefined ? msgId : undefined;
}

function identifyRequest(request: SendEvent): string {
  return `${request.dest} ${typeOf(request)} ${fingerprintFields(request)}`;
}

/** A new process counts from the start again. */
function hasRestartedBetween(run: Run, a: SendEvent, b: SendEvent): boolean {
  return listCrashes(run, a.src).some(
    ({ from }) => Math.min(a.at, b.at) <= from && from < Math.max(a.at, b.at),
  );
}
