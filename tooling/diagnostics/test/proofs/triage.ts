/** Joins the proofs for the first questions, and proves the claims about malformed and duplicate replies. */
import { printExactJson } from "@gossip-glomers/history";
import type { BadReplyClaims, TRIAGE_CLAIMS } from "../../src/triage/claims.ts";
import { CRASH_PROOFS } from "./crashes.ts";
import { MISSING_REPLY_PROOFS } from "./missing-replies.ts";
import { listFaults } from "./node-output.ts";
import type { ProofsOf } from "./proof.ts";
import {
  type Body,
  isOnLink,
  isQuotationOf,
  listCompletions,
  type RawMessage,
  type RawTrace,
} from "./raw-trace.ts";
import { STORM_PROOFS } from "./storms.ts";

interface ReplyClaim {
  readonly node: string;
  readonly type: string;
  readonly messages?: readonly number[];
}

const BAD_REPLY_PROOFS: ProofsOf<BadReplyClaims> = {
  "reply-has-wrong-type": (claim, raw) => {
    const { type = null } = raw.message(claim, 1).body;
    return isReply(claim, raw) && type !== `${claim.type}_ok` && printExactJson(type) === claim.found.json;
  },
  "reply-lacks-field": (claim, raw) =>
    isReply(claim, raw) && /^[a-z_]+$/i.test(claim.name) && !hasField(raw.message(claim, 1), claim.name),
  "reply-has-extra-field": (claim, raw) => isReply(claim, raw) && hasField(raw.message(claim, 1), claim.name),
  "reply-has-wrong-value": (claim, raw) => {
    // The event has the body as it was sent. The raw message has strings of JSON parsed.
    const reply = raw.events[raw.message(claim, 1).sendPosition];
    const body: Body = reply?.kind === "send" ? reply.body : {};
    return isReply(claim, raw) && containsValue(body[claim.name], claim.found.json);
  },
  "reply-has-field-instead": (claim, raw) => hasField(raw.message(claim, 0), claim.name),
  "reply-also-has-extra-field": (claim, raw) => hasField(raw.message(claim, 0), claim.name),
  "replied-twice": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const { msg_id: msgId } = request.body;
    const delivered = raw
      .to(claim.client)
      .filter(({ src, body }) => src === claim.node && body.in_reply_to === msgId);
    const undelivered = listFaults(raw, claim.node, "late-reply").filter(
      (reply) => reply.client === claim.client && reply.request === msgId,
    );
    return isReply(claim, raw) && request.src === claim.client && delivered.length + undelivered.length >= 2;
  },
  "succeeded-after-error": (claim, raw) => {
    const first = raw.message(claim, 1);
    const second = raw.message(claim, 2);
    const isOrdered = second.src === claim.node && first.sendPosition < second.sendPosition;
    return isOrdered && first.body.type === "error" && second.body.type !== "error";
  },
  "open-request-unanswered": (claim, raw) => {
    const { request } = raw.cited(claim, "request");
    const completion = listCompletions(raw).find((event) => event.request === request.id);
    const isDescribed = request.src === claim.client && request.body.type === claim.name;
    return isDescribed && completion !== undefined && completion.reply === undefined;
  },
};

export const TRIAGE_PROOFS: ProofsOf<typeof TRIAGE_CLAIMS> = {
  ...CRASH_PROOFS,
  ...BAD_REPLY_PROOFS,
  ...STORM_PROOFS,
  ...MISSING_REPLY_PROOFS,
};

/** Whether the claim's second message is the node's reply to its first. */
function isReply(claim: ReplyClaim, raw: RawTrace): boolean {
  const { request, reply } = raw.cited(claim, "request", "reply");
  const isAddressed = isOnLink(reply, claim.node, request.src);
  return isAddressed && request.body.type === claim.type && reply.body.in_reply_to === request.body.msg_id;
}

function hasField({ body }: RawMessage, quotedName: string): boolean {
  return Object.keys(body).some((name) => isQuotationOf(quotedName, name));
}

/** Whether a value, or one nested in it, is exactly this JSON. */
function containsValue(value: Body, json: string): boolean {
  if (value === undefined) return false;
  if (printExactJson(value) === json) return true;
  const children = typeof value === "object" && value !== null ? Object.values(value) : [];
  return children.some((child) => containsValue(child, json));
}
