/** Proofs of the facts about nodes that keep their state in a service. */

import { isDeepStrictEqual } from "node:util";
import { readExactJson } from "@gossip-glomers/trace";
import type { BodyValue } from "../../src/wording/params.ts";
import type { Params } from "../../src/wording/phrase.ts";
import type { Proofs } from "./proof.ts";
import { isOnLink, type RawMessage, type RawTrace, toJson } from "./raw-trace.ts";

export const SERVICE_PROOFS: Proofs = {
  // `isBlind` claims that the node had never read the key.
  "overwrote-value": (fact, raw, shown) =>
    shown.some((update) => {
      const isBlind = !hadReadKey(raw, update);
      return describesUpdates(fact, findPreviousUpdate(raw, update), update) && fact.isBlind === isBlind;
    }),

  "detail-undrawn-changes": ({ serviceKey, count }, raw, shown) => {
    const calls = raw.messages
      .filter(({ dest, body }) => dest.endsWith("-kv") && equalsParam(body.key, serviceKey))
      .sort((a, b) => a.arrivalPosition - b.arrivalPosition);
    const isShown = (call: RawMessage) =>
      shown.some((message) => message === call || message === raw.replyTo(call));
    const updates = omitStaleNoOps(
      calls.filter((call) => call.body.type !== "read" && hasSucceeded(raw, call)),
    );
    const changes = updates.filter((update, index) => {
      const previous = updates[index - 1];
      return previous === undefined || !isDeepStrictEqual(getStoredValue(previous), getStoredValue(update));
    });
    const between = calls.slice(calls.findIndex(isShown), calls.findLastIndex(isShown));
    return count === between.filter((call) => changes.includes(call) && !isShown(call)).length;
  },

  "changed-no-key-since": ({ node }, raw, shown) =>
    shown
      .filter((reply) => isOnLink(reply, "seq-kv", node) && isStaleReply(raw, reply))
      .some((reply) => {
        const calls = raw.to("seq-kv").filter(({ src }) => src === node);
        const read = calls.findLast((call) => raw.replyTo(call) === reply);
        const since = (read && findPreviousUpdate(raw, read))?.arrivalPosition ?? 0;
        return calls
          .filter(({ arrivalPosition }) => since <= arrivalPosition && arrivalPosition < reply.sendPosition)
          .filter((call) => call.body.type !== "read" && hasSucceeded(raw, call))
          .every((update) => {
            const previous = findPreviousUpdate(raw, update);
            return previous !== undefined && isSameJson(getStoredValue(previous), getStoredValue(update));
          });
      }),

  "read-without-service-call": ({ node, service, at }, raw) =>
    raw.to(node).some((read) => {
      const reply = /^(read|txn|poll)$/.test(read.body.type) ? raw.replyTo(read) : undefined;
      if (reply === undefined) return false;
      const calledService = raw
        .to(service)
        .some(
          ({ src, sendPosition }) =>
            src === node && sendPosition > read.arrivalPosition && sendPosition < reply.sendPosition,
        );
      const receiptTimes = raw
        .to(node)
        .filter(({ src, arrivalPosition }) => src === service && arrivalPosition < reply.sendPosition)
        .map(({ arrivalPosition }) => raw.timeAt(arrivalPosition));
      return !calledService && Math.max(...receiptTimes) === at;
    }),
};

/** Whether a service's reply to a read differs from its latest stored value. */
export function isStaleReply(raw: RawTrace, reply: RawMessage): boolean {
  const read = raw
    .to(reply.src)
    .findLast(
      ({ src, body, arrivalPosition }) =>
        src === reply.dest &&
        (body.msg_id ?? null) === reply.body.in_reply_to &&
        arrivalPosition < reply.sendPosition,
    );
  const update = read && findPreviousUpdate(raw, read);
  return update !== undefined && !isSameJson(getStoredValue(update), reply.body.value);
}

/** Whether the sender of an update had received the reply to a read of the same key. */
function hadReadKey(raw: RawTrace, update: RawMessage): boolean {
  return raw
    .to(update.dest)
    .filter(({ src, body }) => src === update.src && body.type === "read")
    .filter(({ body }) => isSameJson(body.key, update.body.key))
    .flatMap((read) => raw.replyTo(read) ?? [])
    .some((reply) => reply.arrivalPosition < update.sendPosition);
}

/** Whether a fact names the senders and the values of two updates correctly. */
function describesUpdates(
  fact: Omit<Params["overwrote-value"], "isBlind">,
  overwritten: RawMessage | undefined,
  update: RawMessage,
): boolean {
  return (
    overwritten !== undefined &&
    isOnLink(overwritten, fact.by, fact.service) &&
    equalsParam(getStoredValue(overwritten), fact.lost) &&
    isOnLink(update, fact.node, fact.service) &&
    equalsParam(getStoredValue(update), fact.value)
  );
}

/** The last successful write or cas of the same key that reached the service before a request did. */
function findPreviousUpdate(raw: RawTrace, request: RawMessage): RawMessage | undefined {
  const updates = raw
    .to(request.dest)
    .filter(({ body }) => /^(write|cas)$/.test(body.type) && isSameJson(body.key, request.body.key))
    .filter((update) => update.arrivalPosition < request.arrivalPosition && hasSucceeded(raw, update))
    .sort((a, b) => a.arrivalPosition - b.arrivalPosition);
  return omitStaleNoOps(updates).at(-1);
}

/**
 * Drops each successful cas from x to x while the latest value was not x. seq-kv applied that cas to an old
 * state, so it replaced nothing.
 */
function omitStaleNoOps(updates: readonly RawMessage[]): readonly RawMessage[] {
  const applied: RawMessage[] = [];
  for (const update of updates) {
    const { dest, body } = update;
    const isNoOp = dest === "seq-kv" && body.type === "cas" && isSameJson(body.from, body.to);
    if (!isNoOp || isSameJson(body.to, getStoredValue(applied.at(-1) ?? update))) applied.push(update);
  }
  return applied;
}

function hasSucceeded(raw: RawTrace, request: RawMessage): boolean {
  return /_ok$/.test(raw.replyTo(request)?.body.type);
}

function getStoredValue({ body }: RawMessage): unknown {
  return body.type === "cas" ? body.to : body.value;
}

/** A missing field equals null. */
function isSameJson(a: unknown, b: unknown): boolean {
  return toJson(a ?? null) === toJson(b ?? null);
}

function equalsParam(field: unknown, param: BodyValue): boolean {
  return isSameJson(field, readExactJson(param.json));
}
