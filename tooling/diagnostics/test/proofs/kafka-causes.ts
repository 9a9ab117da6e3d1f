/**
 * Proofs of the causes of anomalies in Kafka-style logs.
 *
 * Each proof restates its claim (src/kafka/claims.ts) as a naive search of the raw trace. See proofs.ts for
 * how they are run, and kafka-trace.ts for the sends and polls that they search.
 */
import type { KAFKA_CAUSE_CLAIMS } from "../../src/kafka/claims.ts";
import type { BodyValue } from "../../src/wording/phrase.ts";
import { findSend, listPolls, listSends, type RawPoll, type RawSend, returnsValue } from "./kafka-trace.ts";
import type { ProofsOf } from "./proof.ts";
import {
  containsNumber,
  findRequest,
  isClient,
  isOnLink,
  NEVER,
  type RawMessage,
  type RawTrace,
  toJson,
  wasDelivered,
  wasSentBefore,
} from "./raw-trace.ts";

export const KAFKA_CAUSE_PROOFS: ProofsOf<typeof KAFKA_CAUSE_CLAIMS> = {
  "polls-asked-for-acknowledged-records": ({ pollCount }, raw) => {
    const polls = listPolls(raw).filter((poll) =>
      listSends(raw, poll.key).some((send) => send.request.dest === poll.request.dest && isDue(send, poll)),
    );
    return new Set(polls.map(({ request }) => request)).size === pollCount;
  },

  "pair-differs-from-send": ({ node, key, pair: polledPair, expected }, raw) => {
    const wasReturned = listPolls(raw, key).some(
      ({ reply, records }) =>
        reply.src === node && records.some(({ offset, value }) => polledPair.json === `[${offset},${value}]`),
    );
    const wasSent = listSends(raw, key).some(({ offset, value }) => expected.json === `[${offset},${value}]`);
    return wasReturned && wasSent && polledPair.json !== expected.json;
  },

  // Two nodes each returned the same offset for the key, without having asked anybody.
  "offsets-assigned-independently": ({ nodes, key }, raw) => {
    const [offsets = [], otherOffsets = []] = nodes.map((node) =>
      listSends(raw, key)
        .filter((send) => send.request.dest === node && !gotReplyMeanwhile(raw, send))
        .flatMap(({ offset }) => offset ?? []),
    );
    return nodes.length === 2 && offsets.some((offset) => otherOffsets.includes(offset));
  },

  // The next record reached the node after the first had, and before the first was acknowledged.
  "sends-overlapped": (claim, raw) => {
    const send = findSend(raw, claim);
    const nextSend = findSend(raw, { key: claim.key, value: claim.nextValue });
    if (send === undefined || nextSend === undefined) return false;
    const end = send.reply?.sendPosition ?? NEVER;
    const nextArrivals = listArrivals(raw, claim.node, nextSend);
    return listArrivals(raw, claim.node, send).some((start) =>
      nextArrivals.some((arrival) => start < arrival && arrival < end),
    );
  },

  // Cites the first forward and the last.
  "record-forwarded-again": (claim, raw) => {
    const send = findSend(raw, claim);
    const { first } = raw.cited(claim, "first");
    const last = raw.lastCited(claim);
    const isForward = (message: RawMessage) =>
      isOnLink(message, claim.node, claim.to) && wasDelivered(message) && mayCarry(message, send);
    return first !== last && isForward(first) && isForward(last);
  },

  "poll-starts-early": ({ key, fromOffset, firstOffset }, raw) =>
    listPolls(raw, key).some(
      (poll) => poll.fromOffset === fromOffset && poll.records[0]?.offset === firstOffset,
    ),

  // The write overwrote an update with a higher number, and a cas succeeded after it.
  "counter-moved-back": (claim, raw) => {
    const { casReply, write } = raw.cited(claim, "overwrittenReply", "casReply", "write");
    const cas = findRequest(raw, casReply);
    if (cas === undefined) return false;
    const isCasQuoted = cas.src === claim.casNode && equalsParam(cas.body.to, claim.casValue);
    const isWriteQuoted = write.src === claim.node && equalsParam(write.body.value, claim.to);
    if (!isCasQuoted || !isWriteQuoted) return false;

    const updates = raw
      .to(claim.service)
      .filter(({ body }) => equalsParam(body.key, claim.serviceKey))
      .filter((request) => /^(write|cas)_ok$/.test(raw.replyTo(request)?.body.type))
      .sort((a, b) => a.arrivalPosition - b.arrivalPosition);
    const writeIndex = updates.indexOf(write);
    const overwritten = updates[writeIndex - 1];
    const doesCasFollowWrite = updates.indexOf(cas) >= writeIndex;
    if (overwritten === undefined || !doesCasFollowWrite) return false;
    const before = overwritten.body.to ?? overwritten.body.value;
    return equalsParam(before, claim.from) && write.body.value < before;
  },

  "offset-cas-failed": (claim, raw) => {
    const { reply } = raw.cited(claim, "reply");
    const cas = findRequest(raw, reply);
    const isRefusal = isOnLink(reply, claim.service, claim.node) && reply.body.type === "error";
    return isRefusal && cas?.body.type === "cas" && equalsParam(cas.body.to, claim.to);
  },

  // Cites the replies to the failed cas, to the later one, and to the client.
  "later-cas-succeeded": (claim, raw) => {
    const { failure, success, sendReply } = raw.cited(claim, "failure", "success", "sendReply");
    const cas = findRequest(raw, success);
    const isRetry = cas?.src === failure.dest && cas.sendPosition >= failure.sendPosition;
    if (!isRetry) return false;
    const isSuccess = success.body.type === "cas_ok" && equalsParam(cas.body.to, claim.to);
    return isSuccess && sendReply.body.offset === claim.offset;
  },

  // Cites the message with the record, and the poll's request to the node that served it.
  "poll-passed-pending-record": (claim, raw) => {
    const { carrier, request } = raw.cited(claim, "carrier", "request");
    const completedAt = {
      received: carrier.arrivalPosition,
      acknowledged: raw.replyTo(carrier)?.sendPosition ?? NEVER,
    };
    const wasPending = carrier.dest === claim.holder && request.arrivalPosition < completedAt[claim.stage];
    const skipsRecord = ({ fromOffset, records }: RawPoll) => {
      const offsets = records.map(({ offset }) => offset);
      const coversRecord = fromOffset <= claim.offset && claim.offset < claim.nextOffset;
      return coversRecord && offsets.includes(claim.nextOffset) && !offsets.includes(claim.offset);
    };
    const wentPastRecord = listPolls(raw, claim.key).some(
      (poll) => isOpenAt(poll, request.arrivalPosition) && skipsRecord(poll),
    );
    return request.dest === claim.node && wasPending && wentPastRecord;
  },

  "all-polls-start-late": ({ count }, raw) => {
    const nonEmpty = listPolls(raw).filter(({ records }) => records.length > 0);
    const startsLate = ({ fromOffset, records }: RawPoll) => records[0]?.offset === fromOffset + 1;
    return nonEmpty.length === count && nonEmpty.every(startsLate);
  },

  "all-polls-return-one-record": ({ skipCount }, raw) => {
    const skipsOwnRecord = (poll: RawPoll) =>
      listSends(raw, poll.key)
        .filter((send) => send.request.dest === poll.request.dest && isDue(send, poll))
        .some((send) => poll.records.some(({ offset }) => offset > Number(send.offset)));
    const polls = listPolls(raw);
    const skipping = new Set(polls.filter(skipsOwnRecord).map(({ request }) => request));
    return polls.every(({ records }) => records.length <= 1) && skipping.size === skipCount;
  },

  "only-log-ends-never-polled": ({ end, count }, raw) => {
    const neverPolled = listSends(raw).filter(
      ({ key, value, offset }) =>
        offset !== undefined && !listPolls(raw, key).some((poll) => returnsValue(poll, value)),
    );
    const isAtEnd = ({ key, offset }: RawSend) => {
      const offsets = listSends(raw, key).flatMap((send) => send.offset ?? []);
      return offset === { first: Math.min(...offsets), last: Math.max(...offsets) }[end];
    };
    return neverPolled.length === count && neverPolled.every(isAtEnd);
  },

  "poll-served-locally": (claim, raw) => {
    const { request, reply } = raw.cited(claim, "request", "reply");
    const askedAnybody = raw.messages
      .filter(({ src, dest }) => src === claim.node && !isClient(dest))
      .some(
        ({ sendPosition }) => request.arrivalPosition < sendPosition && sendPosition < reply.sendPosition,
      );
    return request.body.type === "poll" && request.dest === claim.node && !askedAnybody;
  },

  "commit-acknowledged": (claim, raw) => {
    const { commitReply } = raw.cited(claim, "commit", "commitReply");
    return commitReply.src === claim.node && commitReply.body.type === "commit_offsets_ok";
  },
};

/** The positions at which a node received messages that may carry a record, from a client or a peer. */
export function listArrivals(raw: RawTrace, node: string, send: RawSend | undefined): readonly number[] {
  const carriers = raw.to(node).filter((message) => mayCarry(message, send));
  return carriers.map(({ arrivalPosition }) => arrivalPosition);
}

/** Whether a message has both the key and the value of a record, under any field names. */
function mayCarry({ body, sendPosition }: RawMessage, send: RawSend | undefined): boolean {
  if (send === undefined || sendPosition < send.request.sendPosition) return false;
  return containsNumber(body, send.key) && containsNumber(body, send.value);
}

/** Whether a poll asked for a record after it had been acknowledged. */
function isDue({ offset, reply }: RawSend, poll: RawPoll): boolean {
  return offset !== undefined && offset >= poll.fromOffset && wasSentBefore(reply, poll.request.sendPosition);
}

/** Whether the poll had arrived at a position, and was not answered yet. */
function isOpenAt({ request, reply }: RawPoll, position: number): boolean {
  return request.arrivalPosition <= position && position < reply.sendPosition;
}

/** Whether a peer or a service answered a request that the node made while it handled a send. */
function gotReplyMeanwhile(raw: RawTrace, { request, reply }: RawSend): boolean {
  const repliedAt = reply?.sendPosition ?? NEVER;
  return raw.messages
    .filter(({ src, dest }) => src === request.dest && !isClient(dest))
    .filter(({ sendPosition }) => sendPosition >= request.arrivalPosition)
    .some((call) => (raw.replyTo(call)?.arrivalPosition ?? NEVER) < repliedAt);
}

function equalsParam(value: unknown, param: BodyValue): boolean {
  return toJson(value) === param.json;
}
