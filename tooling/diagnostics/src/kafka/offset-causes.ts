/**
 * Recognises why offsets conflict. The recognisers for nodes that take their offsets from a key-value service
 * are in offset-service-causes.ts.
 */
import { exchangeOf, type Identity, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Operation, SendEvent } from "@gossip-glomers/history";
import { listHandlerCalls, listRoundTripPeers } from "../evidence/handler-activity.ts";
import { findHandling } from "../evidence/handling.ts";
import { isBetweenNodes, Journal } from "../evidence/journal.ts";
import { fingerprintMessage, mentions } from "../evidence/message-body.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { findPoll, readOffset } from "./exchanges.ts";
import type { Observation } from "./offset-conflicts.ts";
import {
  explainCounterMovedBack,
  explainLostUpdate,
  explainOffsetOfFailedCas,
  explainOffsetOfFirstAttempt,
  type HandledSend,
} from "./offset-service-causes.ts";
import { keyParam, recordParams, type SentRecord, valueParam } from "./records.ts";
import { findFirstReceipt } from "./replication.ts";

/** Explains why the sends of two records returned the same offset. */
export function explainReusedOffset(run: Run, records: readonly SentRecord[]): Cause | undefined {
  const sends = records.flatMap((record) => traceSend(run, record) ?? []);
  const [first, second] = sends.sort((a, b) => a.startPosition - b.startPosition);
  if (first === undefined || second === undefined) return undefined;

  if (first.calls.length > 0 || second.calls.length > 0) {
    const explainEither = (explain: (send: HandledSend) => Cause | undefined) =>
      explain(second) ?? explain(first);
    return (
      explainEither(explainCounterMovedBack) ??
      explainEither(explainLostUpdate) ??
      explainEither(explainOffsetOfFailedCas)
    );
  }
  // A node that consulted a peer may have got its offset from there.
  if (!workedAlone(run, first) || !workedAlone(run, second)) return undefined;
  const isSameNode = first.handling.node === second.handling.node;
  return isSameNode ? explainOverlappingSends(first, second) : explainIndependentCounters(first, second);
}

/** Explains why a poll shows a record at another offset than its send returned. */
export function explainMovedOffset(
  run: Run,
  record: SentRecord,
  observation: Observation,
): Cause | undefined {
  const send = traceSend(run, record);
  const node = findHandling(run, observation.poll)?.node;
  if (send === undefined || node === undefined) return undefined;

  const recognised =
    explainRenumberedPoll(run, record, observation) ??
    explainOffsetOfFirstAttempt(run, send, observation.offset) ??
    explainLostUpdate(send);
  if (recognised !== undefined) return recognised;

  if (node === send.handling.node)
    return { claims: [], advice: phrase("advice-store-at-returned-offset", { node }) };
  const hasCopy = send.calls.length === 0 && findFirstReceipt(run, record, node) !== undefined;
  return hasCopy ? { claims: [], advice: phrase("advice-store-copies-at-own-offset", { node }) } : undefined;
}

/** Recognises a record that was stored twice because its node forwarded it twice to the same peer. */
export function explainRepeatedAppend(run: Run, record: SentRecord): Cause | undefined {
  const { key, value, send } = record;
  const { request } = exchangeOf(run, send.index);
  if (request === undefined || typeof value !== "number") return undefined;
  const journal = Journal.of(run);
  const candidates = journal
    .sentBetween(request.dest, journal.arrivalPosition(request), Number.POSITIVE_INFINITY)
    .filter((message) => isBetweenNodes(message) && run.deliveries.has(message.id))
    .filter((message) => journal.requestOf(message) === undefined)
    .filter((message) => mentions(message, String(key)) && mentions(message, value));
  const [first] = candidates;
  if (first === undefined || first.at > send.time) return undefined;

  // A retry may have a new request id. But once the send is over, a different message is more likely about
  // another record that has the same numbers.
  const isRetry = (message: SendEvent) =>
    fingerprintMessage(message) === fingerprintMessage(first) ||
    (message.at <= send.time && message.dest === first.dest && typeOf(message) === typeOf(first));
  const retry = candidates.slice(1).find(isRetry);
  if (retry === undefined) return undefined;

  // The first reply shows why the node retried: it was lost, or late.
  const firstReply = journal.replyTo(first);
  const claim: Claim = {
    kind: "record-forwarded-again",
    ...recordParams(record),
    node: first.src,
    to: first.dest,
    messages: firstReply === undefined ? [first.id, retry.id] : [first.id, firstReply.id, retry.id],
  };
  return cause(claim, phrase("advice-deduplicate-appends"));
}

function traceSend(run: Run, record: SentRecord): HandledSend | undefined {
  const handling = findHandling(run, record.send);
  if (handling === null) return undefined;
  const startPosition = Journal.of(run).arrivalPosition(handling.request);
  return { record, handling, startPosition, calls: listHandlerCalls(run, handling) };
}

function workedAlone(run: Run, { handling, startPosition }: HandledSend): boolean {
  return listRoundTripPeers(run, handling.node, startPosition, handling.handlerReplyPosition).length === 0;
}

/** One node chose an offset for the second record before it had stored the first. */
function explainOverlappingSends(first: HandledSend, second: HandledSend): Cause | undefined {
  if (second.startPosition >= first.handling.handlerReplyPosition) return undefined;
  const claim: Claim = {
    kind: "sends-overlapped",
    ...recordParams(first.record),
    node: first.handling.node,
    nextValue: valueParam(second.record.value),
  };
  return cause(claim, phrase("advice-offset-and-store-atomically"));
}

/** Two nodes each took an offset from a counter of their own. */
function explainIndependentCounters(first: HandledSend, second: HandledSend): Cause | undefined {
  // Nodes that forward sends do try to coordinate. The quoted messages show where that fails.
  if (first.handling.forwards.length > 0 || second.handling.forwards.length > 0) return undefined;
  const claim: Claim = {
    kind: "offsets-assigned-independently",
    nodes: [first.handling.node, second.handling.node].sort(),
    key: keyParam(first.record.key),
  };
  return cause(claim, phrase("advice-one-source-of-offsets"));
}

/** A poll that starts below the requested offset numbers its records by their index in the reply. */
function explainRenumberedPoll(run: Run, { key }: SentRecord, { poll }: Observation): Cause | undefined {
  const claim = describeEarlyStart(run, key, poll);
  return claim && cause(claim, phrase("advice-show-own-offset"));
}

/** Returns undefined unless the poll's reply begins below the requested offset. */
export function describeEarlyStart(run: Run, key: Identity, poll: Operation): Claim | undefined {
  const exchange = findPoll(run, poll.index, String(key));
  const fromOffset = exchange?.offset ?? 0;
  const firstOffset = readOffset(exchange?.pairs[0]);
  if (firstOffset === undefined || firstOffset >= fromOffset) return undefined;
  return { kind: "poll-starts-early", key: keyParam(key), fromOffset, firstOffset };
}
