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
} from "../raw-trace.ts";
import { citedCall, hasEffect, type RawCall } from "./raw-registers.ts";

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

/** Whether the claim's last message went from `from` to the stale node, after the update, and mentions it. */
function citesCarrier(
  raw: RawTrace,
  claim: ClaimOf<"register-update-late" | "register-update-lost">,
): boolean {
  const update = citedCall(raw, claim, 0);
  const message = raw.message(claim, 2);
  return (
    isOnLink(message, claim.from, claim.to) &&
    message.body.type === claim.type &&
    message.sendPosition > update.request.arrivalPosition &&
    mayHaveExecuted(raw, citedCall(raw, claim, 1), claim.to)
  );
}

export const CAUSE_PROOFS: ProofsOf<CauseClaims> = {
  "register-no-round-trip": (claim, raw) => {
    const call = citedCall(raw, claim, 0);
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
    const update = citedCall(raw, claim, 0);
    const stale = citedCall(raw, claim, 1);
    const sentInBetween = raw
      .to(claim.to)
      .filter(
        ({ src, sendPosition }) =>
          src === claim.from &&
          sendPosition > (update.reply?.sendPosition ?? NEVER) &&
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
    const { arrivalPosition } = raw.message(claim, 2);
    return (
      citesCarrier(raw, claim) &&
      arrivalPosition !== NEVER &&
      arrivalPosition > citedCall(raw, claim, 1).request.arrivalPosition
    );
  },

  "register-update-lost": (claim, raw) => citesCarrier(raw, claim) && wasDropped(raw, raw.message(claim, 2)),

  "register-cas-created-key": (claim, raw) => {
    const cas = raw.message(claim, 1);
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

  "register-failed-update-applied": (claim, raw) => {
    const update = citedCall(raw, claim, 0);
    const observer = claim.messages?.length === 2 ? citedCall(raw, claim, 1) : undefined;
    const isObserved =
      observer?.isOk === true && observer.key === claim.key && observer.found === update.written;
    return (
      update.end.type === "fail" &&
      update.key === claim.key &&
      update.request.dest === claim.operation.node &&
      hasEffect(update, claim.operation) &&
      isObserved === claim.isObserved
    );
  },

  "register-update-passed-on": (claim, raw) => {
    const update = citedCall(raw, claim, 0);
    const request = raw.message(claim, 1);
    const reply = raw.message(claim, 2);
    return (
      update.reply?.body.code === claim.code &&
      isOnLink(request, claim.node, claim.receiver) &&
      isOnLink(reply, claim.receiver, claim.node) &&
      mentionsUpdate(request, update) &&
      request.sendPosition > update.request.arrivalPosition &&
      request.sendPosition < (update.reply?.sendPosition ?? NEVER) &&
      request.arrivalPosition < reply.sendPosition &&
      reply.body.type !== "error"
    );
  },
};
