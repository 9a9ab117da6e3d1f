/** Proofs of the claims in src/causes/service-claims.ts. */
import { readExactJson } from "@gossip-glomers/history";
import type { Overwrite, SERVICE_CLAIMS } from "../../src/causes/service-claims.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import type { BodyValue } from "../../src/wording/phrase.ts";
import { exempting, type ProofsOf } from "./proof.ts";
import { containsNumber, hasType, isOnLink, type RawMessage, type RawTrace, toJson } from "./raw-trace.ts";

const KEY_DOES_NOT_EXIST = 20;

export const SERVICE_PROOFS: ProofsOf<typeof SERVICE_CLAIMS> = {
  // Cites the overwritten update, the reply to the last read if there was one, and the update.
  "overwrote-value": (claim, raw) => {
    const update = raw.lastCited(claim);
    const isBlind = !hadReadKey(raw, update);
    return describesUpdates(claim, findPreviousUpdate(raw, update), update) && claim.isBlind === isBlind;
  },

  "overwrote-newer-value": (claim, raw) => {
    const { update } = raw.cited(claim, "overwritten", "readReply", "update");
    const overwritten = findPreviousUpdate(raw, update);
    if (overwritten === undefined || !describesUpdates(claim, overwritten, update)) return false;
    // Any reply counts, also the second reply to a request that was delivered twice.
    const readReplies = raw
      .to(claim.node)
      .filter((reply) => reply.src === claim.service && answersRead(reply));
    const hadReadOlderValue = readReplies
      .filter(({ sendPosition }) => sendPosition < overwritten.arrivalPosition)
      .filter(({ arrivalPosition }) => arrivalPosition < update.sendPosition)
      .some(({ body }) => equalsParam(body.value, claim.read));
    const hasChanged = claim.read.json !== claim.lost.json;
    return hadReadOlderValue && hasChanged && overwritten.sendPosition < update.sendPosition;
  },

  "overwrote-with-relayed-value": (claim, raw) => {
    const { input, update } = raw.cited(claim, "overwritten", "input", "update");
    const isQuoted = isOnLink(input, claim.from, claim.node) && hasType(input, claim.type);
    const hadValue =
      containsNumber(input.body, claim.value.json) && input.arrivalPosition < update.sendPosition;
    return isQuoted && hadValue && describesUpdates(claim, findPreviousUpdate(raw, update), update);
  },

  "writes-reordered": (claim, raw) => {
    const { overwritten, update } = raw.cited(claim, "overwritten", "update");
    if (!describesUpdates(claim, overwritten, update)) return false;
    const wasOvertaken =
      update.sendPosition < overwritten.sendPosition && update.arrivalPosition > overwritten.arrivalPosition;
    return wasOvertaken && hasSucceeded(raw, overwritten) && hasSucceeded(raw, update);
  },

  "stale-service-read": exempting(
    { key: "It only selects the part of a long value to show." },
    proveStaleRead,
  ),

  "no-op-cas-succeeded": (claim, raw) => {
    const { cas } = raw.cited(claim, "cas");
    return (
      isOnLink(cas, claim.node, claim.service) &&
      equalsParam(cas.body.from, claim.value) &&
      equalsParam(cas.body.to, claim.value) &&
      raw.replyTo(cas)?.body.type === "cas_ok"
    );
  },

  "read-without-service-call": ({ node, service, at }, raw) =>
    raw.to(node).some((read) => {
      const reply = /^(read|txn)$/.test(read.body.type) ? raw.replyTo(read) : undefined;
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

  "cas-refused": (claim, raw) => {
    const { cas, reply } = raw.cited(claim, "cas", "reply");
    if (!isOnLink(cas, claim.node, claim.service) || cas.body.type !== "cas") return false;
    const areValuesQuoted = equalsParam(cas.body.from, claim.from) && equalsParam(cas.body.to, claim.value);
    const wasRefused = answers(raw, reply, cas) && reply.body.type === "error";
    return areValuesQuoted && wasRefused;
  },
};

function proveStaleRead(claim: ClaimOf<"stale-service-read">, raw: RawTrace): boolean {
  const { node, service, by } = claim;
  const { update, staleReply } = raw.cited(claim, "update", "staleReply");
  const read = raw.to(service).find((request) => request.src === node && answers(raw, staleReply, request));
  // An update that was delivered twice has two acknowledgements.
  const wasAcknowledgedBefore = raw
    .to(by)
    .filter((reply) => reply.src === service && answers(raw, reply, update) && /_ok$/.test(reply.body.type))
    .some(
      ({ sendPosition }) =>
        sendPosition < staleReply.sendPosition &&
        raw.timeAt(staleReply.sendPosition) - raw.timeAt(sendPosition) === claim.time,
    );
  if (!isOnLink(update, by, service) || !isOnLink(staleReply, service, node)) return false;
  const readsSameKey = read?.body.type === "read" && isSameJson(read.body.key, update.body.key);
  if (!readsSameKey || !wasAcknowledgedBefore) return false;

  const areValuesQuoted =
    equalsParam(staleReply.body.value, claim.value) && equalsParam(getStoredValue(update), claim.lost);
  return areValuesQuoted && claim.value.json !== claim.lost.json;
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

function answersRead({ body }: RawMessage): boolean {
  return body.type === "read_ok" || body.code === KEY_DOES_NOT_EXIST;
}

/** Unlike `raw.replyTo`, this also accepts the second reply to a request that was delivered twice. */
function answers(raw: RawTrace, reply: RawMessage, request: RawMessage): boolean {
  const msgId = request.body.msg_id ?? null;
  return msgId === null ? raw.replyTo(request) === reply : reply.body.in_reply_to === msgId;
}

/** Whether a claim names the senders and the values of two updates correctly. */
function describesUpdates(
  claim: Overwrite & { readonly service: string },
  overwritten: RawMessage | undefined,
  update: RawMessage,
): boolean {
  return (
    overwritten !== undefined &&
    isOnLink(overwritten, claim.by, claim.service) &&
    equalsParam(getStoredValue(overwritten), claim.lost) &&
    isOnLink(update, claim.node, claim.service) &&
    equalsParam(getStoredValue(update), claim.value)
  );
}

/** The last successful write or cas of the same key that reached the service before a request did. */
function findPreviousUpdate(raw: RawTrace, request: RawMessage): RawMessage | undefined {
  return raw
    .to(request.dest)
    .filter(({ body }) => /^(write|cas)$/.test(body.type) && isSameJson(body.key, request.body.key))
    .filter((update) => update.arrivalPosition < request.arrivalPosition && hasSucceeded(raw, update))
    .sort((a, b) => a.arrivalPosition - b.arrivalPosition)
    .at(-1);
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
