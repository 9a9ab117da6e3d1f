/**
 * Recognises failures that a correct node would also have: ordinary errors, and those caused by injected
 * faults.
 *
 * In a short run, every cas may fail its precondition, or every read may go to a node that is down. Maelstrom
 * calls such a run invalid. Triage uses these predicates so that expected failures do not hide a real
 * anomaly.
 */
import {
  bodyField,
  exchangeOf,
  type Fault,
  findOutcome,
  listCrashes,
  MessageIndex,
  type Operation,
  type Run,
  type SendEvent,
  STATE_ERROR_CODES,
} from "@gossip-glomers/trace";
import { findInvocation } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";

/** `not-supported` and `malformed-request`: errors that a lost message cannot cause. */
const REJECTION_CODES: ReadonlySet<unknown> = new Set([10, 12]);

export function hasResultCode(reply: SendEvent): boolean {
  return STATE_ERROR_CODES.has(bodyField(reply, "code"));
}

export function hasRejectionCode(reply: SendEvent): boolean {
  return REJECTION_CODES.has(bodyField(reply, "code"));
}

/** The completions of the clients' operations that did not succeed. */
export function listFailures(run: Run): readonly Operation[] {
  return run.history.filter(
    ({ type, process }) => process !== "nemesis" && (type === "fail" || type === "info"),
  );
}

export function foundNodeDown(run: Run, failure: Operation): boolean {
  const { request } = exchangeOf(run, failure.index);
  const outcome = request && findOutcome(run, request);
  return outcome?.kind === "request-lost" && outcome.reason === "down";
}

/** Whether every failure in the finding would also happen on a correct node. */
export function reportsExpectedFailures(run: Run, { kind, operations }: Finding): boolean {
  const failures = listFailures(run);
  // Do not call `mayFollowFromLoss` here. An availability test requires operations to succeed even when
  // messages are lost.
  if (kind === "unavailable") return failures.every((failure) => isExpectedFailure(run, failure));
  if (kind !== "never-ok") return false;
  const names = new Set(failures.filter(({ index }) => operations.includes(index)).map(({ f }) => f));
  return failures.filter(({ f }) => names.has(f)).every((failure) => mayFailOnCorrectNode(run, failure));
}

export function mayFailOnCorrectNode(run: Run, failure: Operation): boolean {
  return isExpectedFailure(run, failure) || mayFollowFromLoss(run, failure);
}

/**
 * Whether the failure is expected: the error code is in `STATE_ERROR_CODES`, or a node was down because the
 * test had killed it.
 */
function isExpectedFailure(run: Run, failure: Operation): boolean {
  const { reply } = exchangeOf(run, failure.index);
  if (reply !== undefined && hasResultCode(reply)) return true;
  const kills = listKillsByTest(run);
  if (kills.length === 0) return false;
  if (foundNodeDown(run, failure)) return true;

  // A kill of any node counts, because the node handling the request may depend on the killed node.
  const invokedAt = findInvocation(run, failure).time;
  return kills.some(({ from, to }) => from <= failure.time && to >= invokedAt);
}

/** Lists the injected kills, excluding the nodes' own crashes. */
export function listKillsByTest(run: Run): readonly Fault[] {
  return listCrashes(run).filter(({ startedBy }) => startedBy !== null);
}

/**
 * Whether message loss may explain the failure: the node sent a message during the operation, and the network
 * dropped that message or its reply.
 */
function mayFollowFromLoss(run: Run, failure: Operation): boolean {
  const { request, reply } = exchangeOf(run, failure.index);
  if (request === undefined) return false;
  if (reply !== undefined && hasRejectionCode(reply)) return false;
  const messageIndex = MessageIndex.of(run);
  return messageIndex.sentDuring(request.dest, request.at, failure.time).some((message) => {
    const outcome = findOutcome(run, message);
    return "reason" in outcome && outcome.reason !== "down";
  });
}
