/**
 * Recognises why a poll lacks a record, by finding the first broken link on the record's way to the poll.
 *
 * In this run, n1 gets the record at offset 4 too late, but does not wait for it:
 *
 *     n0 -> n1   copy of offset 4, delayed
 *     n0 -> n1   copy of offset 5, delivered
 *     c2 -> n1   poll from offset 4, answered with offset 5
 *
 *     the broken link                                          claim
 *     the record was on its way, and the poll went past it     poll-passed-pending-record
 *     it was never sent, lost, late, or received and ignored   see causes/lost-write.ts
 *     the node had no copy, and asked nobody                   poll-served-locally
 *     a service returned an outdated value                     see causes/service-reads.ts
 *
 * If the trace shows none of these, there is no cause, and the story only quotes the messages.
 */

import { exchangeOf, Journal, type Operation, type Run, type SendEvent } from "@gossip-glomers/history";
import { explainLoss, locateLossOfValue } from "../causes/lost-write.ts";
import { explainStaleServiceRead } from "../causes/service-reads.ts";
import { listHandlerPeerCalls, listHandlerReads } from "../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { mentions } from "../evidence/message-body.ts";
import { callContains, type ServiceCall } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import type { PendingStage } from "./claims.ts";
import { keyParam, type SentRecord } from "./records.ts";
import {
  explainLocalPoll,
  findFirstReceipt,
  findStoringCall,
  findWrittenValue,
  mentionsRecord,
} from "./replication.ts";

/** A poll that asked for a record and did not return it. */
export interface Omission {
  readonly record: SentRecord;
  readonly poll: Operation;
  /** The lowest offset after the record's that the poll returned, if there is one. */
  readonly nextOffset: number | undefined;
}

/** An omission, with the nodes that executed the send and the poll. */
interface TracedOmission extends Omission {
  readonly sendHandling: Handling;
  readonly pollHandling: Handling;
}

export function explainOmission(run: Run, omission: Omission): Cause | undefined {
  const sendHandling = findHandling(run, omission.record.send);
  const pollHandling = findHandling(run, omission.poll);
  if (sendHandling === null || pollHandling === null) return undefined;

  const traced = { ...omission, sendHandling, pollHandling };
  const storingCall = findStoringCall(run, omission.record);
  return storingCall === undefined
    ? explainAmongNodes(run, traced)
    : explainAtService(run, traced, storingCall);
}

/**
 * The nodes keep their logs in a key-value service.
 *
 * @param storingCall the update that put the record there
 */
function explainAtService(run: Run, omission: TracedOmission, storingCall: ServiceCall): Cause | undefined {
  const { record, pollHandling } = omission;
  const journal = Journal.of(run);
  const wasStoredAfterPoll =
    journal.arrivalPosition(storingCall.request) > journal.arrivalPosition(pollHandling.request);
  if (wasStoredAfterPoll) return explainPollPastGap(omission, "received", storingCall.request);

  const read = listHandlerReads(run, pollHandling).findLast(({ key }) => key === storingCall.key);
  if (read === undefined) return explainUnreplicatedRecord(run, omission);
  // If the service returned the record, the node dropped it afterwards. The quoted messages show that.
  if (callContains(read, Number(record.value))) return undefined;
  return explainStaleServiceRead(read);
}

/** The nodes keep their logs in memory, and copy records to each other. */
function explainAmongNodes(run: Run, omission: TracedOmission): Cause | undefined {
  const { record, sendHandling, pollHandling } = omission;
  // A node that fetched the log from a peer only passed on what it got. The quoted messages show that.
  const hasFetchedLog = listHandlerPeerCalls(run, pollHandling).some(
    ({ request, reply }) => reply !== undefined && mentions(request, String(record.key)),
  );
  if (hasFetchedLog) return undefined;

  const isSameNode = sendHandling.node === pollHandling.node;
  const isSendStillOpen = sendHandling.handlerReplyPosition > pollHandling.handlerReplyPosition;
  if (isSameNode && isSendStillOpen)
    return explainPollPastGap(omission, "acknowledged", sendHandling.request);

  const written = findWrittenValue(run, record);
  const loss = written && locateLossOfValue(run, written, sendHandling.request, pollHandling);
  if (loss === undefined) return explainUnreplicatedRecord(run, omission);
  const cause = explainLoss(loss, { lost: phrase("advice-retransmit-records") });
  switch (loss.fate.kind) {
    case "never-sent":
      return explainUnreplicatedRecord(run, omission) ?? cause;
    case "lost":
      return cause;
    case "late":
      return loss.carriers.isCertain
        ? (explainPollPastGap(omission, "received", loss.fate.carrier) ?? cause)
        : cause;
    case "received":
      return wasDroppedByForwarder(run, omission) ? undefined : cause;
  }
}

/**
 * The record was still on its way. That is a mistake only if the poll returned a later one.
 *
 * @param carrier the message with the record, whose receiver had not reached `stage` yet
 */
function explainPollPastGap(
  omission: TracedOmission,
  stage: PendingStage,
  carrier: SendEvent,
): Cause | undefined {
  const { record, nextOffset, pollHandling } = omission;
  if (nextOffset === undefined) return undefined;
  const claim: Claim = {
    kind: "poll-passed-pending-record",
    node: pollHandling.node,
    holder: carrier.dest,
    stage,
    key: keyParam(record.key),
    offset: record.offset,
    nextOffset,
    messages: [carrier.id, pollHandling.request.id],
  };
  return { claims: [claim], advice: phrase("advice-hold-back-later-records"), isInternal: true };
}

/** The record was sent to another node, and the polled node neither had a copy nor asked for one. */
function explainUnreplicatedRecord(run: Run, omission: TracedOmission): Cause | undefined {
  const { record, poll, sendHandling, pollHandling } = omission;
  const { request, reply } = exchangeOf(run, poll.index);
  if (request === undefined || reply === undefined) return undefined;
  if (sendHandling.node === pollHandling.node) return undefined;
  if (findFirstReceipt(run, record, pollHandling.node) !== undefined) return undefined;
  return explainLocalPoll(run, request, reply);
}

/** Whether the handler's reply had the record, so that the node which had forwarded the poll dropped it. */
function wasDroppedByForwarder(run: Run, { record, pollHandling }: TracedOmission): boolean {
  const handlerReply = Journal.of(run).replyTo(pollHandling.request);
  return handlerReply !== undefined && mentionsRecord(run, handlerReply, record);
}
