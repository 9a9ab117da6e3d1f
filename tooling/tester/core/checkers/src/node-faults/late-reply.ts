/** Matches a late reply with its request. */
import {
  bodyField,
  type ClientRequest,
  clientRequests,
  isExactRecord,
  type NodeFaultEvent,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { readQuotedMessage } from "./quoted-message.ts";

/** If the fault is a late reply, returns the request that its `in_reply_to` names. */
export function findLateRequest(run: Run, event: NodeFaultEvent): ClientRequest | undefined {
  const { node, fault } = event;
  if (fault.fault !== "late-reply" || findUnrequestedReplyType(run, event) !== null) return undefined;
  return clientRequests(run).find(
    ({ node: receiver, request }) =>
      receiver === node && request.src === fault.client && isLateReplyTo(event, request),
  );
}

export function isLateReplyTo({ fault }: NodeFaultEvent, request: SendEvent): boolean {
  return fault.fault === "late-reply" && fault.request === bodyField(request, "msg_id");
}

/**
 * Detects a reply that went to the wrong client: other clients had sent the node a request of that type, but
 * the addressee had not. Returns the reply's type in that case, and otherwise null.
 */
export function findUnrequestedReplyType(run: Run, { node, at, fault }: NodeFaultEvent): string | null {
  if (fault.fault !== "late-reply") return null;
  const message = readQuotedMessage(fault.line);
  const body = isExactRecord(message) ? message.body : null;
  const type = isExactRecord(body) ? body.type : null;
  if (typeof type !== "string") return null;
  const requests = clientRequests(run).filter(
    (earlier) => earlier.node === node && earlier.at < at && `${typeOf(earlier.request)}_ok` === type,
  );
  const isRequested = requests.some(({ request }) => request.src === fault.client);
  return requests.length > 0 && !isRequested ? type : null;
}
