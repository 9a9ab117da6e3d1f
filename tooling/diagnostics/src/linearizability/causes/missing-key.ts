/** Explains why a node reported a key as missing although it had held a value. */
import { isBetweenNodes, Journal, type Run } from "@gossip-glomers/history";
import { listRoundTripPeers } from "../../evidence/handler-activity.ts";
import { listServiceCalls } from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import { citeRequests, type RegisterCall } from "../operations.ts";
import { mayCarryUpdate } from "./update-messages.ts";

/**
 * Recognises an update that was confirmed first and replicated afterwards, as by a Raft leader that replies
 * before the entry is committed:
 *
 *     c1 -> n0   write 3 to key 0, which n0 confirms without a round trip
 *     n0 -> n1   a message with the write, before or after that
 *     c2 -> n1   read key 0, answered with error 20
 *
 * Without the second message the nodes may not replicate at all, and the advice would not fit.
 *
 * @param staleNode the node whose reply shows nothing of the update
 */
export function explainEarlyConfirmation(
  run: Run,
  update: RegisterCall,
  staleNode: string,
): Cause | undefined {
  if (update.written === undefined || listServiceCalls(run).length > 0) return undefined;
  const handling = update.findHandling();
  if (handling === null) return undefined;
  const { node, request, handlerReplyPosition } = handling;
  // If the node that replied is not the one that got the request, a peer had a part in the update.
  if (node === staleNode || node !== request.dest) return undefined;

  const journal = Journal.of(run);
  const askedAt = journal.arrivalPosition(request);
  const hasWaitedForPeer = listRoundTripPeers(run, node, askedAt, handlerReplyPosition).length > 0;
  if (hasWaitedForPeer) return undefined;
  const isReplicated = journal
    .sentBetween(node, askedAt, Number.POSITIVE_INFINITY)
    .some((message) => isBetweenNodes(message) && mayCarryUpdate(message, update));
  if (!isReplicated) return undefined;
  return cause(
    { kind: "register-no-round-trip", node, f: update.f, messages: citeRequests(update) },
    phrase("advice-confirm-after-majority"),
  );
}
