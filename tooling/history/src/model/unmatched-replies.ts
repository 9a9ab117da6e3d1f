/**
 * Finds replies that no client could match to its request. Either `in_reply_to` is missing, is a string or
 * names another request, or `src` or `dest` is wrong. Maelstrom drops such a reply silently (MAELSTROM.md
 * 7.1), so in its results a node that writes `"in_reply_to": "1"` looks like a slow one.
 *
 *     c1 → n0   echo      msg_id 1
 *     n0 → c1   echo_ok   in_reply_to "1"
 *
 * A message counts only if a request has no proper reply, and the message was sent while its client waited.
 * The search uses only messages, so it also works on a journal of the real Maelstrom.
 */

import { countBefore } from "../collections/count-before.ts";
import { getOrAdd, groupBy } from "../collections/get-or-add.ts";
import { type ExactJson, printExactJson } from "../exact-json.ts";
import type { SendEvent } from "../trace/events.ts";
import { isClient } from "./address.ts";
import { Journal } from "./journal.ts";
import { perRun } from "./per-run.ts";
import { bodyField, type Run, typeOf } from "./run.ts";

interface ClientRequest {
  readonly request: SendEvent;
  readonly msgId: number;
}

/**
 * A request that timed out although a node replied. The reply may come from the request's receiver, or from
 * another node on its behalf.
 */
export interface UnmatchedReply extends ClientRequest {
  /** The first message that was meant as the reply. */
  readonly reply: SendEvent;
}

/** Groups all replies of a run by their receiver and `in_reply_to`. */
class ReplyIndex {
  readonly #replies = new Map<string, SendEvent[]>();

  constructor(messages: readonly SendEvent[]) {
    for (const message of messages) {
      const inReplyTo = bodyField(message, "in_reply_to");
      if (inReplyTo !== undefined) this.#getGroup(message.dest, inReplyTo).push(message);
    }
  }

  /** Whether the client got a reply that it could match. The reply may come from any node. */
  isAnswered({ request, msgId }: ClientRequest): boolean {
    return this.#getGroup(request.src, msgId).some(({ id, src }) => id > request.id && src !== request.src);
  }

  /** Whether a reply is the first with its receiver and `in_reply_to`. */
  isFirst(reply: SendEvent): boolean {
    return this.#getGroup(reply.dest, bodyField(reply, "in_reply_to") ?? null)[0] === reply;
  }

  #getGroup(receiver: string, inReplyTo: ExactJson): SendEvent[] {
    return getOrAdd(this.#replies, `${receiver} ${printExactJson(inReplyTo)}`, (): SendEvent[] => []);
  }
}

/** In the order of the requests. */
export const findUnmatchedReplies: (run: Run) => readonly UnmatchedReply[] = perRun((run) => {
  const messages = [...run.messages.values()];
  const index = new ReplyIndex(messages);
  const requests = listClientRequests(messages);
  if (requests.every((pending) => index.isAnswered(pending))) return [];
  const requestsByClient = groupBy(requests, ({ request }) => request.src);
  const byReceiver = groupBy(messages, ({ dest }) => dest);
  const byInReplyTo = groupBy(messages, (message) => bodyField(message, "in_reply_to"));
  const attributed = new Set<SendEvent>();
  const unmatched: UnmatchedReply[] = [];
  for (const pending of requests) {
    if (index.isAnswered(pending)) continue;
    const { id, src: client } = pending.request;
    // A client that sends its next request has stopped waiting.
    const sentRequests = requestsByClient.get(client) ?? [];
    const next = sentRequests[countBefore(sentRequests, ({ request }) => request.id, id + 1)];
    const endId = next?.request.id ?? Number.POSITIVE_INFINITY;
    // Consider only messages with the right receiver or the right id. Nothing would link any other message to
    // this request.
    const candidates = [byReceiver.get(client), byInReplyTo.get(pending.msgId)]
      .flatMap((group = []) => sliceByIds(group, id + 1, endId))
      .sort((a, b) => a.id - b.id);
    const reply = candidates.find((message) => {
      // Several clients may wait with the same msg_id, but a misaddressed reply was meant for only one.
      if (message.dest !== client && attributed.has(message)) return false;
      return isMeantAsReply(run, index, message, pending);
    });
    if (reply === undefined) continue;
    attributed.add(reply);
    unmatched.push({ ...pending, reply });
  }
  return unmatched;
});

function sliceByIds(messages: readonly SendEvent[], from: number, to: number): readonly SendEvent[] {
  const locate = (limit: number) => countBefore(messages, ({ id }) => id, limit);
  return messages.slice(locate(from), locate(to));
}

function listClientRequests(messages: readonly SendEvent[]): readonly ClientRequest[] {
  const requests: ClientRequest[] = [];
  for (const request of messages) {
    if (!isClient(request.src) || bodyField(request, "in_reply_to") !== undefined) continue;
    const msgId = bodyField(request, "msg_id");
    if (typeof msgId === "number") requests.push({ request, msgId });
  }
  return requests;
}

function isMeantAsReply(run: Run, index: ReplyIndex, message: SendEvent, pending: ClientRequest): boolean {
  const { request, msgId } = pending;
  if (message.src === request.src) {
    // Clients never send replies. If a reply has the client as `src`, the node forgot to swap `src` and
    // `dest`.
    return message.dest === request.dest && bodyField(message, "in_reply_to") === msgId;
  }
  if (message.dest === request.src) return hasWrongInReplyTo(index, message, pending);
  return message.src === request.dest && hasWrongReceiver(run, index, message, pending);
}

/**
 * Whether an unmatched message to the right client, from any node, is a reply with a missing or wrong
 * `in_reply_to`.
 */
function hasWrongInReplyTo(
  index: ReplyIndex,
  message: SendEvent,
  { request, msgId }: ClientRequest,
): boolean {
  const inReplyTo = bodyField(message, "in_reply_to");
  if (inReplyTo === undefined) return hasReplyType(message, request);
  // A client's msg_ids count up from 1, so a lower id refers to an earlier request. The first reply to that
  // request is valid, and merely late.
  const isForEarlierRequest = typeof inReplyTo === "number" && inReplyTo > 0 && inReplyTo < msgId;
  // A duplicate reply also counts as late if it comes from a node other than `request.dest`. A leader replies
  // twice if a follower forwards a request twice.
  const isMerelyLate = isForEarlierRequest && (index.isFirst(message) || message.src !== request.dest);
  return !isMerelyLate;
}

/**
 * Whether a message from the right node is a misaddressed reply: it matches the request, and its actual
 * receiver was not expecting it.
 */
function hasWrongReceiver(
  run: Run,
  index: ReplyIndex,
  message: SendEvent,
  { request, msgId }: ClientRequest,
): boolean {
  if (bodyField(message, "in_reply_to") !== msgId || !hasReplyType(message, request)) return false;
  if (echoesAnotherRequest(message, request)) return false;
  // Run this search only after the cheap checks above. Otherwise it would take minutes in a message storm.
  const askedNodes = listAskedNodes(run, message, msgId);
  // A node may reply on behalf of another. For example, a leader replies directly to a follower's client each
  // time the follower forwards the request.
  const isForOtherNode = askedNodes.some((node) => node !== message.src);
  const isExpectedByReceiver = askedNodes.length > 0 && index.isFirst(message);
  return !isForOtherNode && !isExpectedByReceiver;
}

function hasReplyType(message: SendEvent, request: SendEvent): boolean {
  return typeOf(message) === "error" || typeOf(message) === `${typeOf(request)}_ok`;
}

/**
 * Whether the reply's `echo` differs from the request's. Nothing else distinguishes clients that are waiting
 * with the same msg_id.
 */
function echoesAnotherRequest(reply: SendEvent, request: SendEvent): boolean {
  const echo = bodyField(reply, "echo") ?? null;
  return echo !== null && printExactJson(echo) !== printExactJson(bodyField(request, "echo") ?? null);
}

/** Finds the earlier requests from `reply.dest` with this `msgId`, and returns their destinations. */
function listAskedNodes(run: Run, reply: SendEvent, msgId: number): readonly string[] {
  // Compare types to exclude replies, which may also have a msg_id.
  const isRequest = (message: SendEvent) =>
    bodyField(message, "msg_id") === msgId && typeOf(message) !== typeOf(reply);
  return Journal.of(run)
    .sentAs(reply.dest)
    .filter((message) => message.id < reply.id && isRequest(message))
    .map(({ dest }) => dest);
}
