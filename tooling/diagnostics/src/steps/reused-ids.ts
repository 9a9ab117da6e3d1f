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
import { findStepMessage } from "./arrange.ts";

interface ReusedId {
  readonly msgId: number;
  /** The number of different requests that have it. */
  readonly count: number;
  /** The first reply to any of them that followed the message, and that its sender may have taken for its own. */
  readonly nextReply: SendEvent | undefined;
}

/** Returns a line about the first request among the steps that shares its id, or none. */
export function describeReusedId(run: Run, steps: readonly Step[]): readonly Phrase[] {
  for (const message of steps.flatMap((step) => findStepMessage(run, step) ?? [])) {
    const reused = findReusedId(run, message);
    if (reused === undefined) continue;
    const { msgId, count } = reused;
    return [phrase("detail-msg-id-reused", { node: message.src, msgId, count, messageId: message.id })];
  }
  return [];
}

export function findReusedId(run: Run, message: SendEvent): ReusedId | undefined {
  const journal = Journal.of(run);
  if (!journal.isRequest(message) || isClient(message.src)) return undefined;
  const msgId = Number(bodyField(message, "msg_id"));
  const sharing = journal
    .sentBy(message.src)
    .filter((other) => bodyField(other, "msg_id") === msgId && journal.isRequest(other))
    .filter((other) => !hasRestartedBetween(run, message, other));
  // A retry may keep its id, and an id that no reply names has no effect.
  const count = new Set(sharing.map(identifyRequest)).size;
  const replies = sharing.flatMap((request) => journal.replyTo(request) ?? []);
  if (count === 1 || replies.length === 0) return undefined;
  return { msgId, count, nextReply: replies.find(({ id }) => id > message.id) };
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
