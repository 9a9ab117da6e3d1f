/** Shows a `msg_id` that a node gave to different requests. Steps leave that field out, but replies name it. */
import {
  bodyField,
  isClient,
  Journal,
  listCrashes,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/history";
import { fingerprintFields } from "../evidence/message-body.ts";
import type { StepFields } from "../finding/story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { listStepMessages } from "./arrange.ts";

/** Returns a line about the first request among the steps whose reply its sender may have mistaken, or none. */
export function describeReusedId(run: Run, steps: readonly StepFields[]): readonly Phrase[] {
  const messages = listStepMessages(run, steps);
  const request = messages.find((message) => findMistakableReply(run, message) !== undefined);
  if (request === undefined) return [];
  const msgId = Number(bodyField(request, "msg_id"));
  const count = new Set(listRequestsWithSameId(run, request).map(identify)).size;
  return [phrase("detail-msg-id-reused", { node: senderOf(request), msgId, count, messageId: request.id })];
}

/** Returns a reply to another request that was open at the same time with the same id, unless it equals this one's. */
export function findMistakableReply(run: Run, request: SendEvent): SendEvent | undefined {
  const journal = Journal.of(run);
  if (!journal.isRequest(request) || isClient(request.src)) return undefined;
  const own = journal.replyTo(request);
  // A retry may keep its id.
  return listRequestsWithSameId(run, request)
    .filter((other) => identify(other) !== identify(request) && (own === undefined || other.id < own.id))
    .flatMap((other) => journal.replyTo(other) ?? [])
    .find((reply) => reply.id > request.id && (own === undefined || identify(reply) !== identify(own)));
}

function listRequestsWithSameId(run: Run, request: SendEvent): readonly SendEvent[] {
  const journal = Journal.of(run);
  return journal
    .sentBy(senderOf(request))
    .filter((other) => bodyField(other, "msg_id") === bodyField(request, "msg_id"))
    .filter((other) => journal.isRequest(other) && !hasRestartedBetween(run, request, other));
}

function identify(message: SendEvent): string {
  return `${message.dest} ${typeOf(message)} ${fingerprintFields(message)}`;
}

/** A new process counts from the start again. */
function hasRestartedBetween(run: Run, a: SendEvent, b: SendEvent): boolean {
  return listCrashes(run, senderOf(a)).some(
    ({ from }) => Math.min(a.at, b.at) <= from && from < Math.max(a.at, b.at),
  );
}
