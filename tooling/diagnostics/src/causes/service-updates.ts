/**
 * Recognises how nodes lose updates in a key-value service: they overwrite a value that they have not seen, or
 * acknowledge an update that the service rejected.
 *
 * In a classic lost update, a node reads a key, and the key has changed by the time the node writes. So the
 * recognisers compare an update with the node's last read and with the key's previous update.
 */
import { bodyField, isSameDatum, type Run } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import type { Claim } from "../wording/claim.ts";
import { bodyValue, phrase } from "../wording/phrase.ts";
import { explainStaleServiceRead } from "./service-reads.ts";

/**
 * Each retry adds one cas request. So failures cannot have been retried if they outnumber the surplus of cas
 * requests over updates by this factor.
 */
const MIN_FAILURES_PER_SURPLUS_CAS = 3;

/** Maelstrom's error code for a cas that found another value. */
const PRECONDITION_FAILED = 22;

/** States what an update overwrote. Returns undefined if it was the first update of its key. */
export function describeOverwrite(update: ServiceCall): Claim | undefined {
  const { previousUpdate: overwritten, lastRead, request } = update;
  if (overwritten === undefined) return undefined;
  const params = getOverwriteParams(update, overwritten);

  if (overwritten.request.id > request.id)
    return { kind: "writes-reordered", ...params, messages: [overwritten.request.id, request.id] };
  if (lastRead === undefined) {
    const messages = [overwritten.request.id, request.id];
    return { kind: "overwrote-value", ...params, isBlind: true, messages };
  }
  const messages = [overwritten.request.id, lastRead.reply.id, request.id];
  const isUnchangedSinceRead = lastRead.previousUpdate === overwritten;
  if (isUnchangedSinceRead) return { kind: "overwrote-value", ...params, isBlind: false, messages };
  return { kind: "overwrote-newer-value", ...params, read: bodyValue(lastRead.value), messages };
}

function getOverwriteParams(update: ServiceCall, overwritten: ServiceCall) {
  return {
    node: update.node,
    service: update.service,
    value: bodyValue(update.value),
    lost: bodyValue(overwritten.value),
    by: overwritten.node,
  };
}

/** Like `describeOverwrite`, with advice. The caller has established that the overwrite lost something. */
export function explainOverwrite(update: ServiceCall): Cause | undefined {
  const claim = describeOverwrite(update);
  if (claim === undefined) return undefined;
  const { previousUpdate: overwritten, lastRead } = update;

  if (overwritten?.node === update.node) {
    if (claim.kind === "writes-reordered") return cause(claim, phrase("advice-wait-before-storing-again"));
    if (overwritten.value !== lastRead?.value) return cause(claim, phrase("advice-finish-one-change-first"));
  }
  if (lastRead === undefined) {
    const isInitialisation = update.value === 0;
    if (isInitialisation) return cause(claim, phrase("advice-store-zero-only-if-missing"));
    return cause(claim, phrase("advice-read-first-and-cas"));
  }
  if (claim.kind !== "overwrote-value") return cause(claim, phrase("advice-cas-would-notice"));

  // The key had not changed since the node's read, so either that read was stale, or the node ignored it.
  const staleRead = explainStaleServiceRead(lastRead);
  if (staleRead === undefined) return cause(claim, phrase("advice-adds-to-last-read"));
  return { claims: [...staleRead.claims, claim], advice: phrase("advice-cas-would-notice") };
}

/** Recognises an update with which a restarted node replaced what it had stored before it was killed. */
export function explainOverwriteAfterRestart(run: Run, update: ServiceCall): Cause | undefined {
  const { node, previousUpdate: overwritten, request } = update;
  if (update.type === "read" || !update.isOk || overwritten?.node !== node) return undefined;
  if (isSameDatum(update.value ?? null, overwritten.value)) return undefined;

  const kill = allFaultSteps(run).find(
    (step) =>
      step.role === "killed" &&
      step.node === node &&
      overwritten.request.at < step.at &&
      step.at < request.at,
  );
  if (kill === undefined) return undefined;

  const claim: Claim = {
    kind: "overwrote-after-restart",
    ...getOverwriteParams(update, overwritten),
    at: kill.at,
    messages: [overwritten.request.id, request.id],
  };
  return cause(claim, phrase("advice-load-before-writing"));
}

/**
 * Explains a client's update that the node acknowledged although the service rejected it.
 *
 * @param clientValue the number that the client sent, which is a delta if `isAdd`
 */
export function explainIgnoredFailure(
  failed: ServiceCall,
  clientValue: number,
  { isAdd }: { isAdd: boolean },
): Cause {
  const claim: Claim = {
    kind: "acknowledged-failed-update",
    node: failed.node,
    service: failed.service,
    type: failed.type,
    value: bodyValue(failed.value),
    from: bodyValue(failed.from),
    found: bodyValue(failed.previousUpdate?.value),
    clientValue,
    isAdd,
    messages: [failed.request.id, failed.reply.id],
  };
  return cause(claim, phrase("advice-retry-cas-before-confirming"));
}

/**
 * Recognises by counting that nodes do not retry a failed cas: they send about one for each update, and many fail.
 *
 * @param updateCount the number of acknowledged updates
 * @param operationCount the number of acknowledged operations, including reads
 */
export function explainUnretriedCas(
  run: Run,
  updateCount: number,
  operationCount: number = updateCount,
): Cause | undefined {
  const casCalls = listServiceCalls(run).filter(({ type }) => type === "cas");
  const failed = casCalls.filter(({ isOk }) => !isOk);
  const [firstFailed] = failed;
  if (firstFailed === undefined) return undefined;

  // A cas that changes nothing shows that the nodes may send one for a read, too.
  const hasNoOpCas = casCalls.some(({ from, value }) => isSameDatum(from, value));
  const countsWithoutRetries = hasNoOpCas ? [updateCount, operationCount] : [updateCount];
  const surplus = Math.min(...countsWithoutRetries.map((count) => Math.abs(casCalls.length - count)));
  if (failed.length <= MIN_FAILURES_PER_SURPLUS_CAS * surplus) return undefined;

  const claim: Claim = {
    kind: "failed-cas-not-retried",
    service: firstFailed.service,
    failedCount: failed.length,
    casCount: casCalls.length,
    acknowledgedCount: updateCount,
    messages: [firstFailed.reply.id],
  };
  return cause(claim, phrase("advice-confirm-after-cas"));
}

export function describeRefusedCas({ node, service, from, value, request, reply }: ServiceCall): Claim {
  return {
    kind: "cas-refused",
    node,
    service,
    from: bodyValue(from),
    value: bodyValue(value),
    messages: [request.id, reply.id],
  };
}

/** Recognises a node that lost the race for a key, and passed the service's error on to its client. */
export function explainForwardedRefusal(
  run: Run,
  request: SendEvent,
  errorReply: SendEvent,
): Cause | undefined {
  const journal = Journal.of(run);
  const refusal = listServiceCalls(run).findLast(
    (call) =>
      call.node === errorReply.src &&
      call.type === "cas" &&
      bodyField(call.reply, "code") === PRECONDITION_FAILED &&
      journal.sendPosition(call.request) > journal.arrivalPosition(request) &&
      journal.arrivalPosition(call.reply) < journal.sendPosition(errorReply) &&
      repeatsError(errorReply, call.reply),
  );
  return refusal && cause(describeRefusedCas(refusal), phrase("advice-retry-instead-of-failing"));
}

/** A library may wrap an error under another code, so the text decides if the reply has one. */
function repeatsError(reply: SendEvent, original: SendEvent): boolean {
  const text = bodyField(reply, "text");
  const originalText = bodyField(original, "text");
  if (typeof text === "string" && typeof originalText === "string") return text.includes(originalText);
  return bodyField(reply, "code") === bodyField(original, "code");
}
