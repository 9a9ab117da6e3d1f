/**
 * Recognises how nodes mishandle the updates of a key-value service: they overwrite a value that they have
 * not seen, or give up when a cas fails.
 *
 * In a classic lost update, the key changes between a node's read and its write:
 *
 *     n0 → seq-kv   read              (answered with 3)
 *     n2 → seq-kv   write   value 6
 *     n0 → seq-kv   write   value 4   (n2's update is lost)
 *
 * So the recognisers compare an update with the node's last read and with the key's previous update.
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import {
  bodyField,
  MessageIndex,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
} from "@gossip-glomers/trace";
import { listHandlerCalls } from "../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { clientsExpectStateErrors } from "../evidence/operations.ts";
import { traceCalls } from "../evidence/request-trail.ts";
import { KEY_DOES_NOT_EXIST, listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import { mayConcernKey } from "../evidence/service-keys.ts";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { bodyValue, phrase } from "../wording/phrase.ts";
import { explainStaleServiceRead } from "./service-reads.ts";

/** Maelstrom's error code for a cas that found another value. */
const PRECONDITION_FAILED = 22;

/**
 * Finds the plain write to `key` that caused a lost update while `operations` were handled. That is a handler
 * that overwrote a value without having read it.
 */
export function explainLostUpdate(
  run: Run,
  operations: readonly Operation[],
  key: string,
): Cause | undefined {
  const handlings = operations.flatMap((operation) => findHandling(run, operation) ?? []);
  const listCalls = (handling: Handling) =>
    listHandlerCalls(run, handling).filter((call) => mayConcernKey(run, call.key, key));
  const write = chooseOverwrite(
    handlings.flatMap((handling) => listOverwrites(run, handling, listCalls(handling))),
  );
  return write && explainOverwrite(write);
}

/**
 * A write that replaced a value before the node had read that value. It is only a suspect, because it may
 * belong to a concurrent request for a similarly named key.
 */
interface Overwrite {
  readonly write: ServiceCall;
  /** Whether an unbroken chain of calls leads from the request to the write. Waiting for a lock breaks the chain. */
  readonly followsRequest: boolean;
  /**
   * Whether the node read the key while handling this request. False if the node used a value cached from an
   * earlier read.
   */
  readonly hasOwnRead: boolean;
}

function listOverwrites(run: Run, handling: Handling, calls: readonly ServiceCall[]): readonly Overwrite[] {
  return calls.filter(overwritesUnreadValue).map((write) => ({
    write,
    followsRequest: traceCalls(run, handling.request, write.request.at).includes(write.request),
    hasOwnRead: calls.some((call) => call === write.lastRead),
  }));
}

/** Returns undefined if no write can be linked to the requests, or if writes to different keys fit equally well. */
function chooseOverwrite(overwrites: readonly Overwrite[]): ServiceCall | undefined {
  const certain = overwrites.find(({ followsRequest, hasOwnRead }) => followsRequest && hasOwnRead);
  if (certain !== undefined) return certain.write;
  const [first, ...others] = overwrites.filter(
    ({ followsRequest, hasOwnRead }) => followsRequest || hasOwnRead,
  );
  return others.every(({ write }) => write.key === first?.write.key) ? first?.write : undefined;
}

function overwritesUnreadValue({ type, isOk, previousUpdate, lastRead }: ServiceCall): boolean {
  if (type !== "write" || !isOk || previousUpdate === undefined || lastRead === undefined) return false;
  const wasUpdatedAfterRead = previousUpdate.reply.id > lastRead.reply.id;
  return wasUpdatedAfterRead && !isSameDatum(previousUpdate.value, lastRead.value);
}

function describeOverwrite(update: ServiceCall, overwritten: ServiceCall): Cause {
  const { lastRead, request } = update;
  const params = getOverwriteParams(update, overwritten);
  if (wasOvertaken(update, overwritten))
    return { facts: [phrase("writes-reordered", params)], cited: [overwritten.request, request] };

  if (lastRead === undefined) {
    const blindWrite = phrase("overwrote-value", { ...params, isBlind: true });
    return { facts: [blindWrite], cited: [overwritten.request, request], endsInOverwrite: true };
  }
  const isUnchangedSinceRead = lastRead.previousUpdate === overwritten;
  const fact = isUnchangedSinceRead
    ? phrase("overwrote-value", { ...params, isBlind: false })
    : phrase("overwrote-newer-value", { ...params, read: bodyValue(lastRead.value) });
  return { facts: [fact], cited: [overwritten.request, lastRead.reply, request], endsInOverwrite: true };
}

/**
 * Whether `overwritten` was sent after `update`, but arrived first. A higher message id means that the
 * message was sent later.
 */
function wasOvertaken(update: ServiceCall, overwritten: ServiceCall): boolean {
  return overwritten.request.id > update.request.id;
}

function getOverwriteParams(update: ServiceCall, overwritten: ServiceCall) {
  return {
    node: update.node,
    service: update.service,
    value: bodyValue(update.value),
    lost: bodyValue(overwritten.value),
    by: overwritten.node,
  };
}

/** States what an update overwrote. The caller has established that the overwrite lost something. */
export function explainOverwrite(update: ServiceCall): Cause | undefined {
  const { previousUpdate: overwritten, lastRead } = update;
  if (overwritten === undefined) return undefined;
  const overwrite = describeOverwrite(update, overwritten);
  const isReordered = wasOvertaken(update, overwritten);

  // The node overwrote its own update. This race is local to one node, so fixing it does not require cas.
  if (overwritten.node === update.node) {
    if (isReordered) return { ...overwrite, advice: phrase("advice-wait-before-storing-again") };
    const hadReadOwnUpdate = lastRead !== undefined && isSameDatum(overwritten.value, lastRead.value);
    if (!hadReadOwnUpdate) return overwrite;
  }
  if (lastRead === undefined) return { ...overwrite, advice: phrase("advice-read-first-and-cas") };
  const advice = phrase("advice-cas-would-notice");
  if (isReordered || lastRead.previousUpdate !== overwritten) return { ...overwrite, advice };

  // The key had not changed since the node's read, so either that read was stale, or the node ignored it.
  const staleRead = explainStaleServiceRead(lastRead);
  if (staleRead === undefined) return overwrite;
  return { ...joinCauses(staleRead, overwrite), advice };
}

export function describeRefusedCas({ node, service, from, value, request, reply }: ServiceCall): Cause {
  const fact = phrase("cas-refused", { node, service, from: bodyValue(from), value: bodyValue(value) });
  return { facts: [fact], cited: [request, reply] };
}

/**
 * Recognises a node that forwarded a service's error to its client, after a cas conflict or a missing key.
 *
 *     c1 → n0       add
 *     n0 → seq-kv   cas     from 0 to 3   (answered with error 22)
 *     n0 → c1       error   code 22
 *
 * The call must have failed while the node handled the client's request, and the errors must be the same.
 */
export function explainForwardedRefusal(
  run: Run,
  request: SendEvent,
  errorReply: SendEvent,
): Cause | undefined {
  const messageIndex = MessageIndex.of(run);
  const isDuringRequest = (call: ServiceCall) =>
    messageIndex.sendPosition(call.request) > messageIndex.arrivalPosition(request) &&
    messageIndex.arrivalPosition(call.reply) < messageIndex.sendPosition(errorReply);
  const refusal = listServiceCalls(run)
    .filter(
      (call) => call.node === senderOf(errorReply) && (hasFailedPrecondition(call) || hasMissedKey(call)),
    )
    .findLast((call) => isDuringRequest(call) && repeatsError(errorReply, call.reply));
  if (refusal === undefined) return undefined;
  if (hasFailedPrecondition(refusal)) return describeRefusedCas(refusal);
  const staleRead = refusal.type === "read" ? explainStaleServiceRead(refusal) : undefined;
  return staleRead ?? describeMissingKey(run, refusal);
}

function describeMissingKey(run: Run, { node, service, type, key, request, reply }: ServiceCall): Cause {
  const fact = phrase("key-not-found", { node, service, type, key: { json: key } });
  // Advise only on a read. For a cas, the fact already mentions `create_if_not_exists`.
  const needsDefault = type === "read" && !clientsExpectStateErrors(run);
  const advice = needsDefault ? phrase("advice-default-for-missing-key", { service }) : undefined;
  return { facts: [fact], cited: [request, reply], advice };
}

function hasMissedKey({ reply }: ServiceCall): boolean {
  return bodyField(reply, "code") === KEY_DOES_NOT_EXIST;
}

/** Whether the call is a cas that found an unexpected value. */
function hasFailedPrecondition({ type, reply }: ServiceCall): boolean {
  return type === "cas" && bodyField(reply, "code") === PRECONDITION_FAILED;
}

/**
 * Whether `reply` passes on the original error. Prefers comparing texts, because a library may change the
 * code when wrapping an error.
 */
function repeatsError(reply: SendEvent, original: SendEvent): boolean {
  const text = bodyField(reply, "text");
  const originalText = bodyField(original, "text");
  if (typeof text === "string" && typeof originalText === "string") return text.includes(originalText);
  return bodyField(reply, "code") === bodyField(original, "code");
}
