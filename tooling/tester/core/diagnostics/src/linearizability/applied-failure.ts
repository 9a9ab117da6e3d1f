/**
 * Finds updates that a node reported as failed, even though a peer or service had applied them.
 *
 * A definite error promises that nothing changed. Nodes break that promise in two usual ways:
 *
 *     a timeout is reported as a failure          a retry gets an error because the first attempt worked
 *     c1 -> n1   write 3 to key 0                 c1 -> n1   cas key 0 from 2 to 3
 *     n1 -> n0   write 3, accepted late           n1 -> n0   cas from 2 to 3, accepted late
 *     n1 -> c1   error 11                         n1 -> n0   cas from 2 to 3, error 22
 *                                                 n1 -> c1   error 22
 *
 * The evidence is an *attempt*: the node forwarded the update while handling the client's request, and got a
 * non-error reply. Such a reply may still be a refusal, like Raft's `success: false`. Only Maelstrom's own
 * `write_ok` and `cas_ok` have a known meaning, so only they *confirm* the update.
 */

import { formatValue, isSameDatum, type RegisterOp, searchLinearization } from "@gossip-glomers/checkers";
import {
  bodyField,
  type ExactJson,
  fingerprintMessage,
  isClient,
  isExactRecord,
  isKvService,
  MessageIndex,
  type Run,
  type SendEvent,
  STATE_ERROR_CODES,
  senderOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import { containsError } from "../evidence/message-body.ts";
import { namesKey, printKey } from "../evidence/service-calls.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";
import { listOpenUpdates } from "./open-updates.ts";
import {
  type Conflict,
  carriesUpdate,
  describeCall,
  type RegisterCall,
  summarizeCall,
} from "./operations.ts";
import { traceReply } from "./reply-trail.ts";

/**
 * The step budget for each linearizability search in `findFailureThatResolves`. The search also gets one
 * extra step per operation.
 */
const TRIAL_STEPS = 20_000;

/** A request that forwarded the update to a peer or service, with its reply. */
interface Attempt {
  readonly request: SendEvent;
  readonly reply: SendEvent;
}

export interface AppliedFailure {
  readonly update: RegisterCall;
  /** The code of the error that the client got. */
  readonly code: number;
  readonly answered: Attempt;
  /**
   * Whether the reply in `answered` confirms the update. If false, `observer` is the only evidence that the
   * update was applied.
   */
  readonly isConfirmed: boolean;
  /** An identical request that got an error. */
  readonly rejected: Attempt | undefined;
  /** An operation that saw the value written by the update. */
  readonly observer?: RegisterCall;
}

/** Whether an operation failed with an error that reports the register's state. */
export function reportsState({ reply }: RegisterCall): boolean {
  return reply !== undefined && STATE_ERROR_CODES.has(Number(bodyField(reply, "code")));
}

/**
 * Looks for messages suggesting that a peer or service applied the failed update. Returns undefined if there
 * are none.
 */
export function findAppliedFailure(run: Run, update: RegisterCall): AppliedFailure | undefined {
  const { f, outcome, request, reply } = update;
  const isFailedUpdate = outcome === "fail" && f !== "read";
  if (!isFailedUpdate || request === undefined || reply === undefined) return undefined;
  const attempts = listAnsweredRequests(run, request, reply).filter((attempt) =>
    passesUpdateOn(run, attempt.request, update),
  );
  const candidates = attempts.filter(
    (attempt) => !containsError(attempt.reply.body) && !mayServeAnotherClient(run, update, attempt.request),
  );
  const confirmed = candidates.find(canConfirm);
  const answered = confirmed ?? candidates[0];
  if (answered === undefined) return undefined;
  const rejected = attempts.find(
    (attempt) =>
      containsError(attempt.reply.body) &&
      fingerprintMessage(attempt.request) === fingerprintMessage(answered.request),
  );
  const failure = {
    update,
    code: Number(bodyField(reply, "code")),
    answered,
    isConfirmed: confirmed !== undefined,
    rejected,
  };
  // A service that accepts an update has applied it. But a peer's acceptance may be only a vote, so an error
  // such as precondition-failed may still be correct. We report such an error only if an identical request
  // was rejected, because that shows that a retry caused it.
  const isCertain = rejected !== undefined || isKvService(answered.request.dest) || !reportsState(update);
  return isCertain ? failure : undefined;
}

/** Like `findAppliedFailure`, but returns only a confirmed failure. */
export function findConfirmedFailure(run: Run, update: RegisterCall): AppliedFailure | undefined {
  const { request, reply } = update;
  if (request === undefined || reply === undefined) return undefined;
  // Look at the replies first, because recognising the update in a request needs an analysis of all messages.
  if (!listAnsweredRequests(run, request, reply).some(canConfirm)) return undefined;
  const failure = findAppliedFailure(run, update);
  return failure?.isConfirmed ? failure : undefined;
}

function canConfirm({ request, reply }: Attempt): boolean {
  return isKvService(request.dest) || containsConfirmation(reply.body);
}

/**
 * Whether the body is or contains a `write_ok` or `cas_ok` without extra fields. An extra field could turn
 * the reply into a refusal.
 */
function containsConfirmation(body: ExactJson | undefined): boolean {
  if (!isExactRecord(body)) return false;
  const { type, msg_id: _msgId, in_reply_to: _inReplyTo, ...payload } = body;
  const values = Object.values(payload);
  if (values.length === 0) return type === "write_ok" || type === "cas_ok";
  return values.some(containsConfirmation);
}

/** Lists the requests that the node sent while it handled the client's request, and that got a reply. */
function listAnsweredRequests(run: Run, clientRequest: SendEvent, clientReply: SendEvent) {
  const messageIndex = MessageIndex.of(run);
  const node = clientRequest.dest;
  const sent = messageIndex.sentBetween(
    node,
    messageIndex.arrivalPosition(clientRequest),
    messageIndex.sendPosition(clientReply),
  );
  const attempts: Attempt[] = [];
  for (const request of sent) {
    if (isClient(request.dest) || request.dest === node) continue;
    const reply = messageIndex.replyTo(request);
    if (reply !== undefined) attempts.push({ request, reply });
  }
  return attempts;
}

/** Whether the request forwards the update to a peer, or stores it in a service. */
function passesUpdateOn(run: Run, request: SendEvent, update: RegisterCall): boolean {
  if (isKvService(request.dest)) return storesUpdate(request, update);
  return carriesUpdate(run, request, update);
}

/**
 * Whether a service request stores the update. The service may hold one register per key, or all in one
 * object.
 */
function storesUpdate(request: SendEvent, { key, newValue }: RegisterCall): boolean {
  const stored = bodyField(request, bodyField(request, "type") === "cas" ? "to" : "value");
  if (isExactRecord(stored)) return isSameDatum(stored[String(key)] ?? null, newValue);
  const serviceKey = printKey(request);
  return stored !== undefined && namesKey(key, serviceKey) && isSameDatum(stored, newValue);
}

/** Whether the node was handling the same update for another client when it sent `message`. */
function mayServeAnotherClient(run: Run, update: RegisterCall, message: SendEvent): boolean {
  const node = senderOf(message);
  for (const other of listOpenUpdates(run, update, MessageIndex.of(run).sendPosition(message))) {
    if (other === update) continue;
    // This node may have received the other request directly from the client, or through a forwarding peer.
    if (other.request?.dest === node || other.findHandling()?.node === node) return true;
  }
  return false;
}

/**
 * Finds a failed update that explains the conflict: the update was applied anyway, and treating it as a write
 * removes the conflict.
 *
 * @param ops the checker's operations on the conflict's key
 */
export function findFailureThatResolves(
  run: Run,
  ops: readonly RegisterOp[],
  { history, partners, unlinearizable }: Conflict,
): AppliedFailure | undefined {
  const prefix = cutOffAfter(ops, unlinearizable.end.index);
  for (const update of history.toReversed()) {
    const observer = [...partners, unlinearizable].findLast(
      ({ expected, completedAt }) => update.invokedAt < completedAt && isSameDatum(expected, update.newValue),
    );
    if (observer === undefined) continue;
    const failure = findAppliedFailure(run, update);
    if (failure === undefined) continue;
    if (MessageIndex.of(run).arrivalPosition(failure.answered.request) > observer.completedAt) continue;
    // Recheck the history with an unconditional write in place of the failed update and its error.
    const invokedAt = update.invocation.index;
    const asWrite = {
      expected: undefined,
      written: update.newValue,
      invokedAt,
      completedAt: Number.POSITIVE_INFINITY,
    };
    const trial = [...prefix.filter((op) => op.invokedAt !== invokedAt), asWrite];
    const { valid } = searchLinearization(trial, { configurations: TRIAL_STEPS + trial.length });
    if (valid === true) return { ...failure, observer };
  }
  return undefined;
}

/** Returns the history as it was at an index. Operations that were open then become indeterminate. */
function cutOffAfter(ops: readonly RegisterOp[], index: number): readonly RegisterOp[] {
  return ops
    .filter(({ invokedAt }) => invokedAt < index)
    .map((op) => (op.completedAt > index ? { ...op, completedAt: Number.POSITIVE_INFINITY } : op));
}

export function explainAppliedFailure(run: Run, failure: AppliedFailure): FindingCase {
  const { update, code, answered, isConfirmed, rejected, observer } = failure;
  const { dest: receiver } = answered.request;
  const node = senderOf(answered.request);
  const headline = phrase("register-failed-update-applied", {
    key: formatValue(update.key),
    operation: { ...summarizeCall(run, update), node },
    isObserved: observer !== undefined,
  });
  const attempts = rejected === undefined ? [answered] : [answered, rejected];
  const trail = observer === undefined ? [] : traceReply(run, update, observer.completedAt);
  return buildCase({
    headline,
    facts: [
      phrase(isConfirmed ? "register-update-passed-on" : "register-update-already-sent", {
        node,
        receiver,
        code,
      }),
    ],
    advice: phrase(
      rejected === undefined ? "advice-unknown-outcome-is-error-0" : "advice-deduplicate-retries",
    ),
    steps: listWitnessSteps(run, {
      operations: [
        describeCall(update, { isWrong: true, ...(observer && { isContradicted: true }) }),
        ...(observer === undefined ? [] : [describeCall(observer)]),
      ],
      messages: [...attempts.flatMap(({ request, reply }) => [request, reply]), ...trail],
    }),
    at: (observer ?? update).end.time,
  });
}
