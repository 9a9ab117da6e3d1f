/**
 * Says why a peer sent a node a message for which it has no handler. Such a message is seldom a request that
 * the author forgot. It is a reply that the node did not expect, or a message whose type was lost.
 */
import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { fingerprintMessage } from "../evidence/message-body.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";

export function explainUnexpectedMessage(run: Run, message: SendEvent): Cause | undefined {
  const { id, src: peer } = message;
  if (isClient(peer)) return undefined;
  if (typeOf(message) === "") {
    return cause({ kind: "sent-without-type", node: peer, messages: [id] }, phrase("advice-export-fields"));
  }
  const isReply = typeOf(message).endsWith("_ok") || bodyField(message, "in_reply_to") !== undefined;
  if (!isReply) return undefined;
  const journal = Journal.of(run);
  return explainSecondReply(journal, message) ?? explainReplyToOneWayMessage(journal, message);
}

/**
 * Recognises the second reply to a retried request. The first has already removed the request's callback.
 *
 *     n1 → n0   gossip_ok   in_reply_to 4
 *     n1 → n0   gossip_ok   in_reply_to 4
 */
function explainSecondReply(journal: Journal, reply: SendEvent): Cause | undefined {
  const { src: peer, dest: node } = reply;
  const first = journal
    .sentOnLink(peer, node)
    .filter((message) => journal.arrivalPosition(message) < journal.arrivalPosition(reply))
    .find((message) => fingerprintMessage(message) === fingerprintMessage(reply));
  if (first === undefined) return undefined;
  const claim: Claim = { kind: "reply-received-twice", peer, messages: [first.id, reply.id] };
  return cause(claim, phrase("advice-ignore-unexpected-replies"));
}

/**
 * Recognises a node that forwards a client's request without a msg_id. The peer's handler replies as it does
 * to a client, and no callback waits for that.
 *
 *     n0 → n1   broadcast      message 5
 *     n1 → n0   broadcast_ok
 */
function explainReplyToOneWayMessage(journal: Journal, reply: SendEvent): Cause | undefined {
  const { src: peer, dest: node } = reply;
  const replyType = typeOf(reply);
  const request = journal
    .sentOnLink(node, peer)
    .filter((message) => journal.arrivalPosition(message) < journal.sendPosition(reply))
    .findLast((message) => `${typeOf(message)}_ok` === replyType);
  if (request === undefined || bodyField(request, "msg_id") !== undefined) return undefined;
  const claim: Claim = {
    kind: "reply-to-one-way-message",
    peer,
    type: typeOf(request),
    messages: [request.id, reply.id],
  };
  return cause(claim, phrase("advice-expect-reply-or-send-none", { replyType }));
}
