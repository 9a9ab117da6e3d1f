/**
 * Recognises why offsets conflict. offset-conflicts.ts states the symptoms, and calls one function for each:
 *
 *     symptom                                          function
 *     two sends return one offset                      explainReusedOffset
 *     a poll shows a record at another offset          explainMovedOffset
 *     polls show one record at two offsets             explainRepeatedAppend
 *
 * The recognisers for nodes that take their offsets from a key-value service are in offset-service-causes.ts.
 */
import type { Identity } from "@gossip-glomers/checkers";
import {
  exchangeOf,
  isBetweenNodes,
  Journal,
  type Nanoseconds,
  type Operation,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { listHandlerCalls, listRoundTripPeers } from "../evidence/handler-activity.ts";
import { findHandling } from "../evidence/handling.ts";
import { fingerprintMessage, mentions } from "../evidence/message-body.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { findPoll, readOffset } from "./exchanges.ts";
import type { Observation } from "./offset-conflicts.ts";
import { explainLostUpdate, type HandledSend } from "./offset-service-causes.ts";
import { keyParam, recordParams, type SentRecord } from "./records.ts";

/** Explains why the sends of two records returned the same offset. */
export function explainReusedOffset(run: Run, records: readonly SentRecord[]): Cause | undefined {
  const sends = records.flatMap((record) => traceSend(run, record) ?? []);
  const [first, second] = sends.sort((a, b) => a.startPosition - b.startPosition);
  if (first === undefined || second === undefined) return undefined;

  const usesService = first.calls.length > 0 || second.calls.length > 0;
  // The later send is the one that reused the offset, so its mistake is the more likely.
  if (usesService) return explainLostUpdate(second) ?? explainLostUpdate(first);
  // A node that consulted a peer may have got its offset from there.
  if (!workedAlone(run, first) || !workedAlone(run, second)) return undefined;
  const isSameNode = first.handling.node === second.handling.node;
  return isSameNode ? undefined : explainIndependentCounters(first, second);
}

/** Explains why a poll shows a record at another offset than its send returned. */
export function explainMovedOffset(
  run: Run,
  record: SentRecord,
  observation: Observation,
): Cause | undefined {
  const send = traceSend(run, record);
  const polledNode = findHandling(run, observation.poll)?.node;
  if (send === undefined || polledNode === undefined) return undefined;

  const recognised = explainLostUpdate(send);
  if (recognised !== undefined) return recognised;

  // No message shows the mistake, so there is only a question about how the polled node stores records.
  if (polledNode !== send.handling.node) return undefined;
  return { claims: [], advice: phrase("advice-store-at-returned-offset", { node: polledNode }) };
}

/**
 * Recognises a record that was stored twice because its node forwarded it twice to the same peer:
 *
 *     n0 -> n1   append 15 to key 7, whose reply is lost or late
 *     n0 -> n1   append 15 to key 7
 *
 * Both messages must have arrived, and the first must have been sent before the client's send completed.
 */
export function explainRepeatedAppend(run: Run, record: SentRecord): Cause | undefined {
  const completedAt = record.send.time;
  const [first, ...later] = listDeliveredForwards(run, record);
  if (first === undefined || first.at > completedAt) return undefined;
  const retry = later.find((message) => isRetryOf(message, first, completedAt));
  if (retry === undefined) return undefined;

  // The first reply shows why the node retried: it was lost, or late.
  const firstReply = Journal.of(run).replyTo(first);
  const claim: Claim = {
    kind: "record-forwarded-again",
    ...recordParams(record),
    node: first.src,
    to: first.dest,
    messages: firstReply === undefined ? [first.id, retry.id] : [first.id, firstReply.id, retry.id],
  };
  return cause(claim, phrase("advice-deduplicate-appends"));
}

/**
 * The requests to peers with the record's key and value that its node sent after the client's had arrived.
 */
function listDeliveredForwards(run: Run, { key, value, send }: SentRecord): readonly SendEvent[] {
  const { request } = exchangeOf(run, send.index);
  if (request === undefined || typeof value !== "number") return [];
  const journal = Journal.of(run);
  return journal
    .sentBetween(request.dest, journal.arrivalPosition(request), Number.POSITIVE_INFINITY)
    .filter((message) => isBetweenNodes(message) && run.deliveries.has(message.id))
    .filter((message) => journal.requestOf(message) === undefined)
    .filter((message) => mentions(message, String(key)) && mentions(message, value));
}

function isRetryOf(message: SendEvent, first: SendEvent, sendCompletedAt: Nanoseconds): boolean {
  if (fingerprintMessage(message) === fingerprintMessage(first)) return true;
  // A retry may differ, for example in a request id. But once the send is over, a different message is more
  // likely about another record that has the same numbers.
  if (message.at > sendCompletedAt) return false;
  return message.dest === first.dest && typeOf(message) === typeOf(first);
}

/** Returns undefined for a history without a trace. */
function traceSend(run: Run, record: SentRecord): HandledSend | undefined {
  const handling = findHandling(run, record.send);
  if (handling === null) return undefined;
  const startPosition = Journal.of(run).arrivalPosition(handling.request);
  return { record, handling, startPosition, calls: listHandlerCalls(run, handling) };
}

/** Whether the handler replied without a round trip to any peer. */
function workedAlone(run: Run, { handling, startPosition }: HandledSend): boolean {
  return listRoundTripPeers(run, handling.node, startPosition, handling.handlerReplyPosition).length === 0;
}

/**
 * Two nodes each took an offset from a counter of their own:
 *
 *     c1 -> n0   send 15, answered with offset 4        c2 -> n1   send 16, answered with offset 4
 */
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

/** Returns undefined unless the poll's reply begins below the requested offset. */
export function describeEarlyStart(run: Run, key: Identity, poll: Operation): Claim | undefined {
  const exchange = findPoll(run, poll.index, String(key));
  const fromOffset = exchange?.offset ?? 0;
  const firstOffset = readOffset(exchange?.pairs[0]);
  if (firstOffset === undefined || firstOffset >= fromOffset) return undefined;
  return { kind: "poll-starts-early", key: keyParam(key), fromOffset, firstOffset };
}
