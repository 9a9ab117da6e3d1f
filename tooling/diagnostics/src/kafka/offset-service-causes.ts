/**
 * Recognises how nodes misuse a key-value service when they assign offsets.
 *
 * There are two usual designs. The service holds either a counter for each key, or the whole log as a list.
 * In both, an update *reserves* a length: the counter's new value, or the length of the new list. That length
 * is the record's offset if the node counts from 1, and one more if it counts from 0.
 */
import { exchangeOf, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { isExactList } from "@gossip-glomers/history";
import { describeOverwrite } from "../causes/service-updates.ts";
import type { Handling } from "../evidence/handling.ts";
import type { TracePosition } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import { namesKey, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { bodyValue, phrase } from "../wording/phrase.ts";
import type { SentRecord } from "./records.ts";

/** A send, and what its handler did. */
export interface HandledSend {
  readonly record: SentRecord;
  readonly handling: Handling;
  /** When the request reached the handler. */
  readonly startPosition: TracePosition;
  /** The handler's service calls. They include those for other requests that it handled meanwhile. */
  readonly calls: readonly ServiceCall[];
}

interface Reservation {
  readonly call: ServiceCall;
  readonly length: number;
}

/**
 * The send won its offset with a cas, but only because a plain write had lowered the counter:
 *
 *     n0: cas 4 to 5, ok        n1: write 4, which it had read earlier        n1: cas 4 to 5, ok
 */
export function explainCounterMovedBack(send: HandledSend): Cause | undefined {
  for (const { call: cas, length } of listReservationsOfOffset(send, "cas")) {
    if (!cas.isOk) continue;
    const write = findLoweringWrite(cas, length);
    const overwritten = write?.previousUpdate;
    if (write === undefined || overwritten === undefined) continue;
    const claim: Claim = {
      kind: "counter-moved-back",
      node: write.node,
      service: write.service,
      serviceKey: { json: write.key },
      from: bodyValue(overwritten.value),
      to: bodyValue(write.value),
      casNode: cas.node,
      casValue: bodyValue(cas.value),
      messages: [overwritten.reply.id, cas.reply.id, write.request.id],
    };
    return cause(claim, phrase("advice-change-counter-only-by-cas"));
  }
  return undefined;
}

/**
 * The send read the counter or the log, and wrote it back although it had changed meanwhile:
 *
 *     n0: read 4        n1: read 4        n0: write 5        n1: write 5
 */
export function explainLostUpdate(send: HandledSend): Cause | undefined {
  for (const { call: write } of listReservationsOfOffset(send, "write")) {
    if (!write.isOk || !overwritesUnreadValue(write)) continue;
    const claim = describeOverwrite(write);
    if (claim !== undefined) return cause(claim, phrase("advice-cas-would-notice"));
  }
  return undefined;
}

/** Whether the key got another value between the node's last read and this write. */
function overwritesUnreadValue({ previousUpdate, lastRead }: ServiceCall): boolean {
  if (previousUpdate === undefined || lastRead === undefined) return false;
  const wasUpdatedAfterRead = previousUpdate.reply.id > lastRead.reply.id;
  return wasUpdatedAfterRead && !isSameDatum(previousUpdate.value, lastRead.value);
}

/**
 * The send returned an offset for which its last cas had failed:
 *
 *     n1: cas 4 to 5, error 22        n1 -> c2   offset 4
 */
export function explainOffsetOfFailedCas(send: HandledSend): Cause | undefined {
  const attempts = listReservationsOfOffset(send, "cas").map(({ call }) => call);
  const failed = attempts.findLast(({ isOk }) => !isOk);
  if (failed === undefined) return undefined;
  const wasWonLater = attempts.some(({ isOk, request }) => isOk && request.id > failed.reply.id);
  if (wasWonLater) return undefined;
  return cause(describeFailedCas(failed), phrase("advice-offset-from-successful-cas"));
}

/**
 * The send retried a failed cas and stored the record further on, but returned the offset of the failed one:
 *
 *     n1: cas 4 to 5, error 22        n1: cas 5 to 6, ok        n1 -> c2   offset 4
 *
 * The retry must be as far ahead of the failed cas as the polled offset is ahead of the returned one.
 */
export function explainOffsetOfFirstAttempt(
  run: Run,
  send: HandledSend,
  polledOffset: number,
): Cause | undefined {
  const { reply } = exchangeOf(run, send.record.send.index);
  const distance = polledOffset - send.record.offset;
  if (reply === undefined || distance <= 0) return undefined;

  const successes = listReservations(send, "cas").filter(({ call }) => call.isOk);
  for (const failed of listReservationsOfOffset(send, "cas")) {
    if (failed.call.isOk) continue;
    const retry = successes.find(
      ({ call, length }) => isLaterCallToSameKey(call, failed.call) && length === failed.length + distance,
    );
    if (retry === undefined) continue;
    const succeeded: Claim = {
      kind: "later-cas-succeeded",
      to: bodyValue(retry.call.value),
      offset: send.record.offset,
      messages: [failed.call.reply.id, retry.call.reply.id, reply.id],
    };
    return {
      claims: [describeFailedCas(failed.call), succeeded],
      advice: phrase("advice-offset-from-successful-cas"),
    };
  }
  return undefined;
}

/** Lists the handler's updates that may reserve a place for its record, whether or not they succeeded. */
function listReservations({ record, calls }: HandledSend, type: "write" | "cas"): readonly Reservation[] {
  const reservations: Reservation[] = [];
  for (const call of calls) {
    if (call.type !== type || !namesKey(String(record.key), call.key)) continue;
    const length = readReservedLength(call, record);
    if (length !== undefined) reservations.push({ call, length });
  }
  return reservations;
}

/** Lists the reservations that fit the offset that the send returned. */
function listReservationsOfOffset(send: HandledSend, type: "write" | "cas"): readonly Reservation[] {
  const { offset } = send.record;
  return listReservations(send, type).filter(({ length }) => length === offset || length === offset + 1);
}

/** A counter reserves its new value. A list reserves its length, but only if it ends with the record. */
function readReservedLength({ value: stored }: ServiceCall, { value }: SentRecord): number | undefined {
  if (typeof stored === "number") return stored;
  if (!isExactList(stored) || typeof value !== "number") return undefined;
  // An entry of the list may be the bare value, `[offset, value]`, or an object.
  return mentions({ body: stored.at(-1) ?? null }, value) ? stored.length : undefined;
}

/** Finds the last write before a cas that lowered its counter from `length` or more. */
function findLoweringWrite(cas: ServiceCall, length: number): ServiceCall | undefined {
  for (let update = cas.previousUpdate; update !== undefined; update = update.previousUpdate) {
    const before = update.previousUpdate?.value;
    if (typeof update.value !== "number" || typeof before !== "number") return undefined;
    const isLowering = before >= length && update.value < length;
    // A cas that lowers the counter knew the higher value, which is another mistake than a late write.
    if (isLowering) return update.type === "write" ? update : undefined;
  }
  return undefined;
}

/** Message ids count up in the order of sending. */
function isLaterCallToSameKey(call: ServiceCall, earlier: ServiceCall): boolean {
  return call.key === earlier.key && call.request.id > earlier.reply.id;
}

function describeFailedCas({ node, service, value, reply }: ServiceCall): Claim {
  return { kind: "offset-cas-failed", node, service, to: bodyValue(value), messages: [reply.id] };
}
