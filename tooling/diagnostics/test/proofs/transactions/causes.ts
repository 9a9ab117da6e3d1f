/** Proofs of the causes of anomalies. */
import type { CauseClaims } from "../../../src/transactions/claims.ts";
import type { ProofsOf } from "../proof.ts";
import { mayHaveExecuted, readNewValue, wasDropped } from "../raw-operations.ts";
import {
  type Body,
  containsNumber,
  isClient,
  isOnLink,
  NEVER,
  type RawMessage,
  type RawTrace,
  toJson,
} from "../raw-trace.ts";
import { pair } from "../transaction-messages.ts";
import {
  citedTransaction,
  listElements,
  listReads,
  listTransactions,
  listWriters,
  listWrites,
  misses,
  type RawRead,
  writes,
} from "./raw-transactions.ts";

interface Write {
  readonly key: string;
  readonly value: string;
}

function carries(message: RawMessage, { key, value }: Write): boolean {
  if (isClient(message.src)) {
    return message.body.txn.some(([f, k, v]: Body) => f !== "r" && `${k}` === key && `${v}` === value);
  }
  if (message.values.length > 0) return message.values.includes(pair(key, value));
  // The decoder does not know every node's fields, and it skips replies. A reply need not repeat the key.
  const { msg_id: _msgId, in_reply_to: inReplyTo, ...content } = message.body;
  return containsNumber(content, value) && (inReplyTo !== undefined || containsNumber(content, key));
}

/** Whether `message` is the first to deliver the write to `node`, as far as the decoder knows. */
function isFirstDelivery(raw: RawTrace, message: RawMessage, node: string, write: Write): boolean {
  const encoded = pair(write.key, write.value);
  const hasEarlier = raw
    .to(node)
    .some(
      ({ arrivalPosition, values }) => arrivalPosition < message.arrivalPosition && values.includes(encoded),
    );
  return message.dest === node && carries(message, write) && !hasEarlier;
}

/** Whether an update of a service has the write, under a name for its key or in an object with all keys. */
function stores(update: RawMessage, { key, value }: Write): boolean {
  const stored: Body = readNewValue(update);
  const isDatabase = typeof stored === "object" && stored !== null && !Array.isArray(stored);
  if (!isDatabase && !containsNumber(String(update.body.key).replaceAll("-", " "), key)) return false;
  return [isDatabase ? stored[key] : stored].flat().map(String).includes(value);
}

function isAccepted(raw: RawTrace, update: RawMessage): boolean {
  return /^(write|cas)_ok$/.test(raw.replyTo(update)?.body.type);
}

function listAllReads(raw: RawTrace): readonly RawRead[] {
  return listTransactions(raw).flatMap((txn) => listReads(txn));
}

function findOwnWrite({ before, key }: RawRead): string | undefined {
  return listWrites(before, key).at(-1);
}

export const CAUSE_PROOFS: ProofsOf<CauseClaims> = {
  "txn-all-external-reads-empty": ({ count }, raw) => {
    const reads = listAllReads(raw).filter((read) => findOwnWrite(read) === undefined);
    return reads.length === count && reads.every(({ result }) => result === null);
  },

  "txn-own-writes-never-read": ({ count }, raw) => {
    const reads = listAllReads(raw).filter((read) => findOwnWrite(read) !== undefined);
    const seesOwnWrite = (read: RawRead) => listElements(read.result).includes(findOwnWrite(read) ?? "");
    return reads.length === count && !reads.some(seesOwnWrite);
  },

  "txn-interleaved": (claim, raw) => {
    const both = [citedTransaction(raw, claim, 0), citedTransaction(raw, claim, 1)];
    const firstReply = Math.min(...both.map(({ reply }) => reply?.sendPosition ?? NEVER));
    return both.every(
      (txn) => mayHaveExecuted(raw, txn, claim.node) && txn.request.arrivalPosition < firstReply,
    );
  },

  "txn-read-was-settled": (claim, raw) => {
    const { invocation, end, request } = citedTransaction(raw, claim, 0);
    const since = invocation.time - claim.quietTime;
    const isDisturbed = raw.events.some(({ kind, at }) => kind === "drop" && at > since && at < end.time);
    // The quiet time is exact, so it must begin with the end of a write or a fault, or with a lost message.
    const isExact = raw.events.some((event) => {
      if (event.kind === "drop") return event.at === since;
      return event.kind === "op" && event.op.type !== "invoke" && event.op.time === since;
    });
    return request.dest === claim.node && claim.quietTime > 0 && isExact && !isDisturbed;
  },

  "txn-write-lost": (claim, raw) => {
    const { message } = raw.cited(claim, "message");
    return isOnLink(message, claim.node, claim.to) && carries(message, claim) && wasDropped(raw, message);
  },

  "txn-write-arrived-late": (claim, raw) => {
    const { request, message } = raw.cited(claim, "request", "message");
    return (
      message.src === claim.sender &&
      isFirstDelivery(raw, message, claim.node, claim) &&
      listWriters(raw, claim.key, claim.value).length > 0 &&
      raw.timeAt(message.arrivalPosition) === claim.at &&
      request.dest === claim.node &&
      request.arrivalPosition < message.arrivalPosition
    );
  },

  "txn-writes-arrived-separately": (claim, raw) => {
    const { request, early, late } = raw.cited(claim, "request", "early", "late");
    const seen = { key: claim.seenKey, value: claim.seenValue };
    return (
      [early, late].every(({ src }) => src === claim.sender) &&
      isFirstDelivery(raw, early, claim.node, seen) &&
      isFirstDelivery(raw, late, claim.node, claim) &&
      listWriters(raw, claim.key, claim.value).some((txn) => writes(txn, seen.key, seen.value)) &&
      early.arrivalPosition < request.arrivalPosition &&
      request.arrivalPosition < late.arrivalPosition
    );
  },

  "txn-writes-arrived-reordered": (claim, raw) => {
    const { newer, older } = raw.cited(claim, "newer", "older");
    return (
      [newer, older].every((message) => isOnLink(message, claim.sender, claim.node)) &&
      listWriters(raw, claim.key, claim.value).length > 0 &&
      carries(newer, claim) &&
      carries(older, { key: claim.key, value: claim.olderValue }) &&
      older.sendPosition < newer.sendPosition &&
      newer.arrivalPosition < older.arrivalPosition
    );
  },

  "txn-write-received-but-missed": (claim, raw) => {
    const reader = citedTransaction(raw, claim, 0);
    const message = raw.message(claim, 1);
    return (
      message.dest === claim.node &&
      carries(message, claim) &&
      raw.timeAt(message.arrivalPosition) === claim.at &&
      message.arrivalPosition < (reader.reply?.sendPosition ?? NEVER) &&
      mayHaveExecuted(raw, reader, claim.node) &&
      misses(reader, claim.key, claim.value)
    );
  },

  "txn-confirmed-without-cas": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const reply = raw.replyTo(request);
    if (request.dest !== claim.node || reply === undefined || reply.body.type === "error") return false;
    return !raw.messages.some(
      (cas) =>
        cas.src === claim.node &&
        cas.body.type === "cas" &&
        cas.sendPosition > request.arrivalPosition &&
        isAccepted(raw, cas) &&
        (raw.replyTo(cas)?.sendPosition ?? NEVER) < reply.sendPosition,
    );
  },

  "txn-append-overwritten": (claim, raw) => {
    const { previous, update } = raw.cited(claim, "previous", "update");
    return (
      isOnLink(update, claim.node, claim.service) &&
      [previous, update].every((message) => isAccepted(raw, message)) &&
      toJson(previous.body.key) === toJson(update.body.key) &&
      previous.arrivalPosition < update.arrivalPosition &&
      stores(previous, claim) &&
      !stores(update, claim)
    );
  },

  "txn-duplicate-json-key": (claim, raw) => {
    const { update } = raw.cited(claim, "update");
    // The raw message has the string parsed, which hides the duplicate. The event has the original.
    const event = raw.events[update.sendPosition];
    const body: Body = event?.kind === "send" ? event.body : {};
    const occurrences = String(body.to ?? body.value).split(`"${claim.jsonKey}":`).length - 1;
    return isOnLink(update, claim.node, claim.service) && occurrences > 1;
  },

  "txn-cas-ignores-read": (claim, raw) => {
    const { readReply } = raw.cited(claim, "readReply");
    const cas = raw.lastCited(claim);
    return (
      isOnLink(readReply, claim.service, claim.node) &&
      isOnLink(cas, claim.node, claim.service) &&
      toJson(readReply.body.value) === toJson(JSON.parse(claim.read.json)) &&
      readReply.arrivalPosition < cas.sendPosition &&
      toJson(cas.body.from) === "{}"
    );
  },
};
