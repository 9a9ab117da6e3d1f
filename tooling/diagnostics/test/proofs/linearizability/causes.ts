/** Proofs of the causes of a conflict on a register. */
import type { CauseClaims } from "../../../src/linearizability/claims.ts";
import type { ClaimOf } from "../../../src/wording/claim.ts";
import type { ProofsOf } from "../proof.ts";
import { mayHaveExecuted, wasDropped } from "../raw-operations.ts";
import {
  containsNumber,
  isClient,
  isNode,
  isOnLink,
  NEVER,
  type RawMessage,
  type RawTrace,
  wasDelivered,
  wasSentBefore,
} from "../raw-trace.ts";
import { citedCalls, getCall, hasEffect, type RawCall } from "./raw-registers.ts";

/** Whether the key and the new value both occur in a message, apart from its envelope. */
function mentionsUpdate({ body }: RawMessage, { key, written }: RawCall): boolean {
  const { type: _type, msg_id: _msgId, in_reply_to: _inReplyTo, ...content } = body;
  // A name such as "reg-3" has the number 3, not -3.
  const text = JSON.stringify(content).replaceAll("-", " ");
  return containsNumber(text, key) && containsNumber(text, written);
}

/** Whether `node` sent a peer a message and then heard back, between two positions. */
function makesRoundTrip(raw: RawTrace, node: string, start: number, end: number): boolean {
  const incoming = raw
    .to(node)
    .filter(({ src, arrivalPosition }) => !isClient(src) && src !== node && arrivalPosition < end);
  return incoming.some(
    (back) =>
      back.sendPosition > start &&
      raw
        .to(back.src)
        .some(
          ({ src, sendPosition, arrivalPosition }) =>
            src === node && sendPosition > start && arrivalPosition < back.sendPosition,
        ),
  );
}

type CarrierClaim = ClaimOf<"register-update-late" | "register-update-lost">;

function readCarrierClaim(raw: RawTrace, claim: CarrierClaim) {
  return raw.cited(claim, "updateRequest", "staleRequest", "carrier");
}

/** Whether the carrier went from `from` to the node of the stale operation, after the update. */
function citesCarrier(raw: RawTrace, claim: CarrierClaim): boolean {
  const { updateRequest, staleRequest, carrier } = readCarrierClaim(raw, claim);
  if (!isOnLink(carrier, claim.from, claim.to) || carrier.body.type !== claim.type) return false;
  const followsUpdate = carrier.sendPosition > getCall(raw, updateRequest).request.arrivalPosition;
  return followsUpdate && mayHaveExecuted(raw, getCall(raw, staleRequest), claim.to);
}

export const CAUSE_PROOFS: ProofsOf<CauseClaims> = {
  "register-no-round-trip": (claim, raw) => {
    const { call } = citedCalls(raw, claim, "call");
    const { request, reply } = call;
    if (call.f !== claim.f || !mayHaveExecuted(raw, call, claim.node)) return false;
    const end = reply?.sendPosition ?? NEVER;
    if (request.dest === claim.node) return !makesRoundTrip(raw, claim.node, request.arrivalPosition, end);

    // Behind a forwarder, the node handles the operation from some message's arrival until it next sends one.
    const forwards = raw
      .to(claim.node)
      .filter(
        ({ src, sendPosition, arrivalPosition }) =>
          isNode(src) && sendPosition > request.arrivalPosition && arrivalPosition < end,
      );
    return forwards.some(({ arrivalPosition }) => {
      const next = raw.messages.find(
        ({ src, sendPosition }) => src === claim.node && sendPosition > arrivalPosition,
      );
      return (
        next !== undefined &&
        next.sendPosition <= end &&
        !makesRoundTrip(raw, claim.node, arrivalPosition, next.sendPosition)
      );
    });
  },

  "register-update-not-sent": (claim, raw) => {
    const { update, stale } = citedCalls(raw, claim, "update", "stale");
    const sentInBetween = raw
      .to(claim.to)
      .filter(
        ({ src, sendPosition }) =>
          src === claim.from &&
          wasSentBefore(update.reply, sendPosition) &&
          sendPosition < stale.request.arrivalPosition,
      );
    // If key and value are equal, one occurrence of the number would be taken for both.
    const wasSent =
      claim.key !== claim.value && sentInBetween.some((message) => mentionsUpdate(message, update));
    return (
      update.key === claim.key &&
      update.written === claim.value &&
      mayHaveExecuted(raw, update, claim.from) &&
      mayHaveExecuted(raw, stale, claim.to) &&
      !wasSent
    );
  },

  "register-update-late": (claim, raw) => {
    const { staleRequest, carrier } = readCarrierClaim(raw, claim);
    return (
      citesCarrier(raw, claim) &&
      wasDelivered(carrier) &&
      carrier.arrivalPosition > staleRequest.arrivalPosition
    );
  },

  "register-update-lost": (claim, raw) => {
    const { carrier } = readCarrierClaim(raw, claim);
    return citesCarrier(raw, claim) && wasDropped(raw, carrier);
  },

  "register-cas-created-key": (claim, raw) => {
    const { cas } = raw.cited(claim, "clientRequest", "cas");
    const isAccepted = (update: RawMessage) => /^(write|cas)_ok$/.test(raw.replyTo(update)?.body.type);
    const existed = raw
      .to(claim.service)
      .some(
        (update) =>
          update.body.key === cas.body.key &&
          update.arrivalPosition < cas.arrivalPosition &&
          isAccepted(update),
      );
    return (
      isOnLink(cas, claim.node, claim.service) &&
      cas.body.create_if_not_exists === true &&
      isAccepted(cas) &&
      !existed
    );
  },

  // Cites the update, and then the operation that observed it, if there is one.
  "register-failed-update-applied": (claim, raw) => {
    const [update, observer] = raw.allCited(claim).map((request) => getCall(raw, request));
    if (update === undefined || update.end.type !== "fail" || update.key !== claim.key) return false;
    if (update.request.dest !== claim.operation.node || !hasEffect(update, claim.operation)) return false;
    const isObserved =
      observer?.isOk === true && observer.key === claim.key && observer.found === update.written;
    return isObserved === claim.isObserved;
  },

  "register-update-passed-on": (claim, raw) => {
    const { clientRequest, forward, forwardReply } = raw.cited(
      claim,
      "clientRequest",
      "forward",
      "forwardReply",
    );
    const update = getCall(raw, clientRequest);
    if (update.reply === undefined || update.reply.body.code !== claim.code) return false;
    if (!isOnLink(forward, claim.node, claim.receiver) || !mentionsUpdate(forward, update)) return false;
    if (!isOnLink(forwardReply, claim.receiver, claim.node)) return false;

    const isDuringUpdate =
      clientRequest.arrivalPosition < forward.sendPosition &&
      forward.sendPosition < update.reply.sendPosition;
    const wasAccepted =
      forward.arrivalPosition < forwardReply.sendPosition && forwardReply.body.type !== "error";
    return isDuringUpdate && wasAccepted;
  },
};
