/**
 * Reports a `msg_id` that a node reused for different requests. The node may then match a reply to the wrong
 * request. The report's steps omit `msg_id`, so the user needs this note.
 */
import {
  bodyField,
  fingerprintFields,
  isClient,
  listCrashes,
  MessageIndex,
  perRun,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import type { StepFields } from "../finding/story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { listStepMessages } from "./arrange.ts";

/** Returns a note about the first request that may have been matched with another request's reply. */
export function describeReusedId(run: Run, steps: readonly StepFields[]): readonly Phrase[] {
  const messages = listStepMessages(run, steps);
  const request = messages.find((message) => findMistakableReply(run, message) !== undefined);
  if (request === undefined) return [];
  const msgId = Number(bodyField(request, "msg_id"));
  const count = new Set(listRequestsWithSameId(run, request).map(identify)).size;
  return [phrase("detail-msg-id-reused", { node: senderOf(request), msgId, count, messageId: request.id })];
}

/**
 * Finds a reply that the sender could mistake for the reply to `request`. Such a reply answers a concurrent
 * request with the same `msg_id`, and differs from the real reply.
 */
export function findMistakableReply(run: Run, request: SendEvent): SendEvent | undefined {
  const messageIndex = MessageIndex.of(run);
  if (!messageIndex.isRequest(request) || isClient(request.src)) return undefined;
  const own = messageIndex.replyTo(request);
  // Ignore identical requests, because a retry may keep its id.
  return listRequestsWithSameId(run, request)
    .filter((other) => identify(other) !== identify(request) && (own === undefined || other.id < own.id))
    .flatMap((other) => messageIndex.replyTo(other) ?? [])
    .find((reply) => reply.id > request.id && (own === undefined || identify(reply) !== identify(own)));
}

/** Caches each sender's messages by `msg_id`, because an HTML report looks up every message in every case. */
const getIndexes = perRun(() => new Map<string, ReadonlyMap<unknown, readonly SendEvent[]>>());

function listRequestsWithSameId(run: Run, request: SendEvent): readonly SendEvent[] {
  const messageIndex = MessageIndex.of(run);
  const messagesById = getIndexes(run).getOrInsertComputed(senderOf(request), (sender) =>
    Map.groupBy(messageIndex.sentBy(sender), (message) => bodyField(message, "msg_id")),
  );
  const candidates = messagesById.get(bodyField(request, "msg_id")) ?? [];
  return candidates.filter(
    (other) => messageIndex.isRequest(other) && !hasRestartedBetween(run, request, other),
  );
}

function identify(message: SendEvent): string {
  return `${message.dest} ${typeOf(message)} ${fingerprintFields(message)}`;
}

/** Whether the sender restarted between two messages, which resets its `msg_id` counter. */
function hasRestartedBetween(run: Run, a: SendEvent, b: SendEvent): boolean {
  return listCrashes(run, senderOf(a)).some(
    ({ from }) => Math.min(a.at, b.at) <= from && from < Math.max(a.at, b.at),
  );
}
