/** Proofs of the facts that a message got no reply or follow-up. */

import { exempting, type Proofs } from "./proof.ts";
import {
  hasType,
  isClient,
  isNode,
  isOnLink,
  NEVER,
  type RawMessage,
  type RawTrace,
  toJson,
  wasDelivered,
} from "./raw-trace.ts";

const SAYS_LESS = "Without it, the fact only says less.";

export const SILENCE_PROOFS: Proofs = {
  "silent-after-reply": exempting({ request: SAYS_LESS }, (fact, raw, shown) =>
    shown.some((reply) => {
      const call = shown.find((each) => hasType(each, fact.type) && isReplyTo(raw, reply, each));
      const isDescribed = call !== undefined && isOnLink(call, fact.node, fact.callee);
      const isAsked = shown.some(({ src, body }) => isClient(src) && body.type === fact.request);
      if (!isDescribed || (fact.request !== null && !isAsked)) return false;
      return hasType(reply, "error") === fact.isRefused && isFollowedByNothing(raw, reply);
    }),
  ),

  "silent-after-every-reply": ({ callee, count }, raw) => {
    const replies = raw.messages.filter(
      (reply) =>
        reply.src === callee &&
        !isClient(reply.dest) &&
        wasDelivered(reply) &&
        reply.body.in_reply_to !== undefined,
    );
    return replies.length === count && replies.every((reply) => isFollowedByNothing(raw, reply));
  },

  "silent-after-loss": ({ node, callee, type, reason, healedAt }, raw, shown) => {
    const isLoss = (lost: RawMessage) =>
      isOnLink(lost, node, callee) &&
      hasType(lost, type) &&
      raw.events.some((event) => event.kind === "drop" && event.id === lost.id && event.reason === reason);
    const hasNemesisActed = raw.events.some(
      (event) => event.kind === "op" && event.op.process === "nemesis" && event.op.time === healedAt,
    );
    const isLater = ({ src, dest, sendPosition }: RawMessage) =>
      isNode(src) && isNode(dest) && raw.timeAt(sendPosition) >= healedAt;
    return shown.some(isLoss) && hasNemesisActed && !raw.messages.some(isLater);
  },

  "repeated-call": (fact, raw, shown) =>
    shown.some((first) => {
      const copies = raw.messages.filter(
        (call) =>
          call.id >= first.id &&
          isOnLink(call, fact.node, fact.callee) &&
          hasType(call, fact.type) &&
          toJson(call.body.key) === toJson(first.body.key),
      );
      const replies = raw.to(fact.node).filter((reply) => copies.some((call) => isReplyTo(raw, reply, call)));
      // If another request is open or arrives later, some copies may belong to it. The fact does not count
      // those copies.
      const requests = raw.to(fact.node).filter(({ body }) => body.in_reply_to === undefined);
      const open = requests.filter(
        (request) => isClient(request.src) && (raw.replyTo(request)?.id ?? NEVER) > first.id,
      );
      const hasRival = open.length > 1 || requests.some(({ id }) => id > first.id);
      if (fact.mayIncludeOthers !== undefined && fact.mayIncludeOthers !== hasSeveralRequests(raw, fact.node))
        return false;
      if (hasRival && fact.count < copies.length) {
        const contradicting = replies.filter(
          ({ body }) => !fact.isAnswered || (fact.code !== null && body.code !== fact.code),
        );
        const fitting = copies.filter((call) => !contradicting.some((reply) => isReplyTo(raw, reply, call)));
        return (
          fact.count > 1 &&
          fact.count <= fitting.length &&
          (!fact.isAnswered || replies.length > 0) &&
          fitting.some(({ sendPosition }) => raw.timeAt(sendPosition) === fact.lastAt) &&
          (fact.code === null || replies.some(({ body }) => body.code === fact.code))
        );
      }
      return (
        copies.length === fact.count &&
        raw.timeAt(copies.at(-1)?.sendPosition ?? NEVER) === fact.lastAt &&
        replies.length > 0 === fact.isAnswered &&
        (fact.code === null || replies.every(({ body }) => body.code === fact.code))
      );
    }),

  "answered-nothing-after": ({ node, from, type }, raw, shown) =>
    shown.some((last) => {
      const isAnswered = (input: RawMessage) =>
        raw.to(input.src).some((reply) => isReplyTo(raw, reply, input));
      const lastArrival = last.arrivalPositions.at(-1) ?? NEVER;
      const later = raw.to(node).filter(({ arrivalPosition }) => arrivalPosition > lastArrival);
      return isOnLink(last, from, node) && hasType(last, type) && !later.some(isAnswered);
    }),

  "sent-after-request": ({ node, type, count }, raw, shown) =>
    shown.some((request) => {
      const later = raw.messages.filter(
        ({ src, sendPosition }) => src === node && sendPosition > request.arrivalPosition,
      );
      return (
        isClient(request.src) && request.dest === node && hasType(request, type) && later.length === count
      );
    }),
};

function isReplyTo(raw: RawTrace, reply: RawMessage, call: RawMessage): boolean {
  if (raw.replyTo(call) === reply) return true;
  return (
    call.body.msg_id !== undefined && reply.body.in_reply_to === call.body.msg_id && mayAnswer(reply, call)
  );
}

/** Without `in_reply_to`, a reply repeats a field of its request. */
function mayAnswer(reply: RawMessage, call: RawMessage): boolean {
  if (!isOnLink(reply, call.dest, call.src) || reply.sendPosition < call.arrivalPosition) return false;
  if (reply.body.in_reply_to !== undefined) return reply.body.in_reply_to === call.body.msg_id;
  return Object.keys(reply.body).some(
    (name) => name !== "type" && toJson(reply.body[name]) === toJson(call.body[name]),
  );
}

function isFollowedByNothing(raw: RawTrace, { dest, arrivalPosition }: RawMessage): boolean {
  if (arrivalPosition === NEVER) return false;
  const arrivals = raw.to(dest).flatMap(({ arrivalPositions }) => arrivalPositions);
  const next = arrivals.sort((a, b) => a - b).find((position) => position > arrivalPosition) ?? NEVER;
  return !raw.messages.some(
    ({ src, sendPosition }) => src === dest && arrivalPosition < sendPosition && sendPosition < next,
  );
}

function hasSeveralRequests(raw: RawTrace, node: string): boolean {
  return raw.to(node).filter(({ src }) => isClient(src)).length > 1;
}
