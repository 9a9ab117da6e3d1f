/**
 * Recognises a lost update of the key-value service from which nodes take their offsets.
 *
 * There are two usual designs. The service holds either a counter for each key, or the whole log as a list.
 * In both, an update *reserves* a length: the counter's new value, or the length of the new list. That length
 * is the record's offset if the node counts from 1, and one more if it counts from 0.
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import { isExactList, type TracePosition } from "@gossip-glomers/history";
import { describeOverwrite } from "../causes/service-updates.ts";
import type { Handling } from "../evidence/handling.ts";
import { mentions } from "../evidence/message-body.ts";
import { namesKey, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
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

/**
 * The send read the counter or the log, and wrote it back although it had changed meanwhile:
 *
 *     n0: read 4        n1: read 4        n0: write 5        n1: write 5
 */
export function explainLostUpdate(send: HandledSend): Cause | undefined {
  for (const write of listReservations(send)) {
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

/** Lists the handler's writes that reserve the offset which the send returned. */
function listReservations({ record, calls }: HandledSend): readonly ServiceCall[] {
  return calls.filter((call) => {
    if (call.type !== "write" || !namesKey(String(record.key), call.key)) return false;
    const length = readReservedLength(call, record);
    return length === record.offset || length === record.offset + 1;
  });
}

/** A counter reserves its new value. A list reserves its length, but only if it ends with the record. */
function readReservedLength({ value: stored }: ServiceCall, { value }: SentRecord): number | undefined {
  if (typeof stored === "number") return stored;
  if (!isExactList(stored) || typeof value !== "number") return undefined;
  // An entry of the list may be the bare value, `[offset, value]`, or an object.
  return mentions({ body: stored.at(-1) ?? null }, value) ? stored.length : undefined;
}
