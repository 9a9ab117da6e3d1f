/** Explains why a node reported a key as missing although it had held a value. */
import type { Run } from "@gossip-glomers/checkers";
import { listRoundTripPeers } from "../../evidence/handler-activity.ts";
import { isBetweenNodes, Journal } from "../../evidence/journal.ts";
import { listServiceCalls } from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import { citeRequests, listRegisterCalls, type RegisterCall } from "../operations.ts";
import { mayCarryUpdate } from "./update-messages.ts";

/** Whether a node ever returned 0 for a read. If so, it can tell 0 from a missing key. */
export function hasServedZero(run: Run, node: string): boolean {
  return listRegisterCalls(run).some(
    ({ f, outcome, expected, findHandling }) =>
      f === "read" && outcome === "ok" && expected === 0 && findHandling()?.node === node,
  );
}

/**
 * Recognises an update that was confirmed first and replicated afterwards, as by a Raft leader that replies
 * before the entry is committed.
 *
 * @param staleNode the node whose reply shows nothing of the update
 */
export function explainEarlyConfirmation(
  run: Run,
  update: RegisterCall,
  staleNode: string,
): Cause | undefined {
  const handling = update.findHandling();
  if (handling === null || update.written === undefined || listServiceCalls(run).length > 0) return undefined;
  const { node, request, handlerReplyPosition } = handling;
  if (node === staleNode || node !== request.dest) return undefined;

  const journal = Journal.of(run);
  const askedAt = journal.arrivalPosition(request);
  if (listRoundTripPeers(run, node, askedAt, handlerReplyPosition).length > 0) return undefined;
  const isReplicated = journal
    .sentBy(node)
    .some(
      (message) =>
        journal.sendPosition(message) > askedAt && isBetweenNodes(message) && mayCarryUpdate(message, update),
    );
  if (!isReplicated) return undefined;
  return cause(
    { kind: "register-no-round-trip", node, f: update.f, messages: citeRequests(update) },
    phrase("advice-confirm-after-majority"),
  );
}
