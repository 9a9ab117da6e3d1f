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
 *     every message with the record was lost                   record-lost-in-transit
 *     the node had no copy, and asked nobody                   poll-served-locally
 *     a service returned an outdated value                     see causes/service-reads.ts
 *     the node had the record, and left it out                 record-left-out
 *
 * A mistake that all polls share (omission-patterns.ts) is stated in addition. If the trace shows none of
 * these, there is no cause, and the story only quotes the messages.
 */
import { exchangeOf, type Run } from "@gossip-glomers/checkers";
import type { Operation, SendEvent } from "@gossip-glomers/history";
import { explainStaleServiceRead } from "../causes/service-reads.ts";
import { listHandlerPeerCalls, listHandlerReads } from "../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { type Delivery, Journal } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import { callContains, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import type { PendingStage } from "./claims.ts";
import { findOmissionPattern } from "./omission-patterns.ts";
import { keyParam, recordParams, type SentRecord } from "./records.ts";
import {
  explainLocalPoll,
  findFirstReceipt,
  findStoringCall,
  listCarriers,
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
  const brokenLink =
    storingCall === undefined ? explainAmongNodes(run, traced) : explainAtService(run, traced, storingCall);
  const pattern = findOmissionPattern(run, omission);
  if (brokenLink === undefined || pattern === undefined) return brokenLink ?? pattern;
  // If both fit, the mistake that affects every poll is the one to fix first, so its advice is given.
  return { ...brokenLink, claims: [...brokenLink.claims, ...pattern.claims], advice: pattern.advice };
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

  const receipt = findFirstReceipt(run, record, pollHandling.node);
  if (receipt === undefined)
    return explainLostCarriers(run, omission) ?? explainUnreplicatedRecord(run, omission);
  const arrivedAfterPoll = receipt.position >= Journal.of(run).arrivalPosition(pollHandling.request);
  if (arrivedAfterPoll) return explainPollPastGap(omission, "received", receipt.message);
  return explainOmittedRecord(run, omission, receipt);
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

/** The node that took the send did pass the record on, but the network dropped every attempt. */
function explainLostCarriers(run: Run, omission: TracedOmission): Cause | undefined {
  const { record, sendHandling, pollHandling } = omission;
  const carriers = listCarriers(run, record, sendHandling.node, pollHandling.node);
  const last = carriers.at(-1);
  if (last === undefined || !carriers.every(({ id }) => run.drops.has(id))) return undefined;
  const claim: Claim = {
    kind: "record-lost-in-transit",
    ...recordParams(record),
    node: last.src,
    to: last.dest,
    attemptCount: carriers.length,
    messages: [last.id],
  };
  return cause(claim, phrase("advice-retransmit-records"));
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

/** The node had the record before the poll arrived. */
function explainOmittedRecord(run: Run, omission: TracedOmission, receipt: Delivery): Cause | undefined {
  const { record, pollHandling } = omission;
  const journal = Journal.of(run);
  // If the handler's reply had the record, then the node that had forwarded the poll dropped it.
  const handlerReply = journal.replyTo(pollHandling.request);
  if (handlerReply !== undefined && mentionsRecord(run, handlerReply, record)) return undefined;

  const polledAt = journal.timeAt(journal.arrivalPosition(pollHandling.request));
  const age = polledAt - journal.timeAt(receipt.position);
  return cause({ kind: "record-left-out", ...recordParams(record), node: pollHandling.node, age });
}
