/** Proofs of the claims about requests that a running node did not serve. */
import { isDeepStrictEqual } from "node:util";
import type { MissingReplyClaims } from "../../src/triage/claims.ts";
import type { BodyValue } from "../../src/wording/phrase.ts";
import { quotesError, readLogs, readStderr } from "./node-output.ts";
import type { ProofsOf } from "./proof.ts";
import {
  type Citing,
  findRequest,
  isClient,
  isNode,
  isOnLink,
  isQuotationOf,
  listCompletions,
  type RawMessage,
  type RawTrace,
  toJson,
} from "./raw-trace.ts";

/** "Just then" means within this time. */
const MOMENT_NS = 1e8;

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

type RequestClaim = Citing & { readonly node: string; readonly type: string; readonly client: string };
type StreakClaim = Citing & {
  readonly node: string;
  readonly service: string;
  readonly storeKey: BodyValue;
  readonly count: number;
};

export const MISSING_REPLY_PROOFS: ProofsOf<MissingReplyClaims> = {
  "type-never-answered": ({ request, answered }, raw) => {
    const hasReply = ({ src, body }: RawMessage) =>
      raw.to(src).some((reply) => reply.body.in_reply_to === body.msg_id);
    const listRequests = (type: string) =>
      raw.messages.filter(
        ({ src, body, arrivalPositions }) =>
          isClient(src) && body.type === type && arrivalPositions.length > 0,
      );
    const ignored = listRequests(request);
    const served = listRequests(answered);
    return ignored.length > 0 && !ignored.some(hasReply) && served.length > 0 && served.every(hasReply);
  },
  "type-no-longer-answered": ({ node, type, count }, raw) => {
    const requests = raw
      .to(node)
      .filter(
        ({ src, body, arrivalPositions }) =>
          isClient(src) && body.type === type && arrivalPositions.length > 0,
      );
    const lastAnswered = requests.findLastIndex(({ src, body }) =>
      raw.to(src).some((reply) => reply.body.in_reply_to === body.msg_id),
    );
    return lastAnswered >= 0 && requests.length - 1 - lastAnswered === count;
  },
  "request-skipped": (claim, raw) =>
    isUnanswered(claim, raw) && findLastReply(raw, claim.node) > raw.message(claim, 0).arrivalPosition,
  "request-unanswered": isUnanswered,
  "never-replied": ({ node }, raw) => raw.nodes.includes(node) && findLastReply(raw, node) < 0,
  "replied-only-to-init": ({ node, type }, raw) =>
    listReplies(raw, node).every(({ body }) => body.type === "init_ok") &&
    raw.to(node).some(({ src, body }) => isClient(src) && body.type === type),
  "stopped-replying": ({ node, count }, raw) => {
    const lastReply = findLastReply(raw, node);
    const requests = raw
      .to(node)
      .filter(({ src, arrivalPositions }) => isClient(src) && arrivalPositions.length > 0);
    const unanswered = requests.filter(({ arrivalPosition }) => arrivalPosition > lastReply);
    // Another node may have replied to some in its place.
    return count > 0 && count <= unanswered.length;
  },
  "request-open-until-end": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const end = raw.events.at(-1)?.at ?? 0;
    const isOpen = isUnanswered({ ...claim, node: request.dest }, raw);
    return isOpen && end - raw.timeAt(request.arrivalPosition) === claim.duration;
  },
  "sent-nothing-after": (claim, raw) =>
    raw.message(claim, 0).dest === claim.node && listSentAfterRequest(claim, raw).length === 0,
  "still-sent": (claim, raw) => {
    const isPeer = (address: string) => raw.nodes.includes(address) || isNode(address);
    const receivers = listSentAfterRequest(claim, raw).map(({ dest }) => dest);
    const counts = {
      "other nodes": receivers.filter((dest) => isPeer(dest) && dest !== claim.node).length,
      services: receivers.filter((dest) => dest.endsWith("-kv")).length,
    };
    return raw.message(claim, 0).dest === claim.node && counts[claim.receivers] === claim.count;
  },
  "logged-nothing-then": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const start = raw.timeAt(request.arrivalPosition);
    const events = raw.events.filter(({ at }) => at >= start && at <= start + MOMENT_NS);
    return (
      request.dest === claim.node &&
      !events.some((event) => event.kind === "log" && event.node === claim.node)
    );
  },
  "logged-before-silence": ({ node, text }, raw) => {
    const since = raw.events[findLastReply(raw, node)]?.at ?? 0;
    const start = raw.events.findIndex(({ at }) => at >= since);
    return readLogs(raw, node, start - 1).some((line) => quotesError(line, text));
  },
  "logged-then": ({ node, text }, raw) =>
    readStderr(raw, node).some((line) => quotesError(line, text) || isQuotationOf(text, line)),
  "still-logged": (claim, raw) => readLogs(raw, claim.node, raw.message(claim, 0).arrivalPosition).length > 0,
  "silent-since-duplicate": (claim, raw) => {
    const { original, duplicate } = raw.cited(claim, "original", "duplicate");
    const envelope = { type: null, msg_id: null, in_reply_to: null };
    const lastArrival = duplicate.arrivalPositions.at(-1) ?? -1;
    const outgoing = raw.messages.filter(({ src }) => src === claim.node);
    return (
      original.dest === claim.node &&
      duplicate.dest === claim.node &&
      original.arrivalPosition < lastArrival &&
      isDeepStrictEqual({ ...original.body, ...envelope }, { ...duplicate.body, ...envelope }) &&
      findLastReply(raw, claim.node) >= 0 &&
      outgoing.every((message) => raw.timeAt(message.sendPosition) <= raw.timeAt(lastArrival) + MOMENT_NS) &&
      readLogs(raw, claim.node, lastArrival).length > 0
    );
  },

  "read-missing-key-repeatedly": (claim, raw) => isStreak(claim, raw, "read", KEY_DOES_NOT_EXIST),
  "key-never-written": (claim, raw) => {
    const { reply } = raw.cited(claim, "reply");
    return listUpdatesBefore(raw, reply).length === 0;
  },
  "cas-retried-without-read": (claim, raw) => isStreak(claim, raw, "cas", PRECONDITION_FAILED),
  "cas-expected-other-value": (claim, raw) => {
    const { update, refusal } = raw.cited(claim, "update", "refusal");
    const readField = (message: RawMessage | undefined, field: string): string => {
      const event = raw.events[message?.sendPosition ?? -1];
      return toJson(event?.kind === "send" ? Reflect.get(Object(event.body), field) : undefined);
    };
    return (
      listUpdatesBefore(raw, refusal).at(-1) === update &&
      readField(findRequest(raw, refusal), "from") === claim.expected.json &&
      readField(update, update.body.type === "cas" ? "to" : "value") === claim.actual.json
    );
  },

  outage: (claim, raw) => {
    const { first, last } = raw.cited(claim, "first", "last");
    const replyIds = new Set(listCompletions(raw).map(({ reply }) => reply));
    const replies = raw.messages.filter(
      ({ id, sendPosition }) => replyIds.has(id) && sendPosition >= first.sendPosition,
    );
    const hadFaults = raw.events.some(
      (event) => event.kind === "drop" || (event.kind === "op" && event.op.process === "nemesis"),
    );
    return (
      !hadFaults &&
      replies.length === claim.count &&
      replies.at(-1) === last &&
      replies.every(({ body }) => body.type === "error") &&
      raw.timeAt(last.sendPosition) - raw.timeAt(first.sendPosition) === claim.duration
    );
  },
  "last-rejection": (claim, raw) => {
    const { text = "", code } = raw.message(claim, 0).body;
    return claim.text === `error ${code}` || isQuotationOf(claim.text, text);
  },
  "no-traffic-during-outage": (claim, raw) => {
    const start = raw.message(claim, 0).sendPosition;
    return raw.messages.every(
      ({ src, dest, sendPosition }) => sendPosition < start || isClient(src) || isClient(dest),
    );
  },
};

function listReplies(raw: RawTrace, node: string): readonly RawMessage[] {
  return raw.messages.filter(({ src, dest }) => src === node && isClient(dest));
}

/** Returns the position of a node's last message to a client, or -1. */
function findLastReply(raw: RawTrace, node: string): number {
  return listReplies(raw, node).at(-1)?.sendPosition ?? -1;
}

function isUnanswered(claim: RequestClaim, raw: RawTrace): boolean {
  const { request } = raw.cited(claim, "request");
  const isDescribed = isOnLink(request, claim.client, claim.node) && request.body.type === claim.type;
  return isDescribed && request.arrivalPositions.length > 0 && raw.replyTo(request) === undefined;
}

function listSentAfterRequest(claim: Citing, raw: RawTrace): readonly RawMessage[] {
  const { request } = raw.cited(claim, "request");
  return raw.messages.filter(
    ({ src, sendPosition }) => src === request.dest && sendPosition > request.arrivalPosition,
  );
}

/** Whether all of a node's calls on a key, from the first cited reply to the second, failed in one way. */
function isStreak(claim: StreakClaim, raw: RawTrace, type: string, code: number): boolean {
  const { first, last } = raw.cited(claim, "first", "last");
  const replies = raw
    .to(claim.node)
    .filter(
      ({ src, sendPosition }) =>
        src === claim.service && sendPosition >= first.sendPosition && sendPosition <= last.sendPosition,
    )
    .filter((reply) => toJson(findRequest(raw, reply)?.body.key) === claim.storeKey.json);
  const failures = replies.filter(
    (reply) => reply.body.code === code && findRequest(raw, reply)?.body.type === type,
  );
  return replies.length === claim.count && failures.length === claim.count;
}

/** Returns the requests that had changed the key of a service's reply by the time that it was sent. */
function listUpdatesBefore(raw: RawTrace, reply: RawMessage): readonly RawMessage[] {
  const key = toJson(findRequest(raw, reply)?.body.key);
  return raw.messages
    .filter(
      ({ src, sendPosition, body }) =>
        src === reply.src && sendPosition < reply.sendPosition && /^(write|cas)_ok$/.test(body.type),
    )
    .flatMap((confirmation) => findRequest(raw, confirmation) ?? [])
    .filter(({ body }) => toJson(body.key) === key);
}
