/**
 * Explains why an operation did not succeed. The first of these that applies is the reason:
 *
 * 1. The node replied with an error.
 * 2. It was down, or paused.
 * 3. It replied, but a later request of the same operation timed out.
 * 4. It waited for a call that never returned:
 *
 *        c1 → n1   txn
 *        n1 → n0   forward   (lost in a partition)
 *
 * 5. The history records some other error.
 * 6. The node gave no reply, or no reason.
 *
 * These are facts about one operation, and carry no advice: a correct node may fail in each of these ways. The
 * exception is a service's error that the node passed on to a client that cannot use it.
 */

import { isTimeout, MAX_KILL_DELAY_NS } from "@gossip-glomers/checkers";
import {
  type CallOutcome,
  clientRequests,
  exchangeOf,
  findFailedFollowUp,
  findOutcome,
  hasReturned,
  isInForce,
  isVector,
  listCrashes,
  listReactions,
  listStops,
  MessageIndex,
  type Nanoseconds,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import { explainForwardedRefusal } from "../causes/service-updates.ts";
import { locateErrorReply } from "../crashes/thrown-error.ts";
import { findOnlyInput } from "../evidence/handler-exchanges.ts";
import { clientsExpectStateErrors, listOperationMessageIds } from "../evidence/operations.ts";
import { traceCalls } from "../evidence/request-trail.ts";
import { classifyFailure, findErrorReply } from "../exceptions/client-failure.ts";
import type { CauseWithFaults } from "../finding/cause.ts";
import type { Step } from "../finding/story.ts";
import { describeError } from "../steps/describe-operation.ts";
import { drawStart } from "../steps/fault-steps.ts";
import { mayBeAnsweredLate } from "../steps/steps.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { historyValue, type Params, type Phrase, type PhraseOf, phrase } from "../wording/phrase.ts";

interface CauseWithSteps extends Pick<CaseDraft, "lines" | "advice"> {
  readonly facts: readonly Phrase[];
  readonly steps: readonly Step[];
}

/** A call to a peer or service that was lost, or got no reply in time. */
export interface UnansweredCall {
  readonly facts: readonly [PhraseOf<"call-unanswered">];
  /** The request message. Also includes the reply if the network lost it. */
  readonly cited: readonly SendEvent[];
}

/** Explains the first of several operations that failed. The caller adds a headline about all of them. */
export function explainFirstFailure(run: Run, completion: Operation): Omit<CaseDraft, "headline"> {
  const { index, time, f } = completion;
  const node = run.operationEvents.get(index)?.node;
  const firstToFail = phrase("first-to-fail", { type: f, ...(node === undefined ? {} : { node }) });
  const explanation = explainFailedOperation(run, completion);
  return {
    ...explanation,
    facts: [firstToFail, ...explanation.facts],
    at: time,
    operations: [index],
    messages: listOperationMessageIds(run, index),
  };
}

export function explainFailedOperation(run: Run, completion: Operation): CauseWithSteps {
  const explanation = findFailureReason(run, completion);
  if (explanation.facts.length > 0) return explanation;
  const { error = null } = completion;
  const hasTimedOut = isTimeout(run, completion);
  // Quote the recorded error verbatim. Other tools record errors in any format, and the error may come from
  // the client itself, such as a refused connection.
  if (error !== null && !hasTimedOut)
    return { ...explanation, facts: [phrase("recorded-error", { error: historyValue(error) })] };
  const node = nameReceiver(run, completion);
  const hasNoReply = completion.type === "info" || hasTimedOut;
  const fact = hasNoReply
    ? phrase("sent-no-reply", { node, isLate: mayBeAnsweredLate(run, completion) })
    : phrase("failed-without-reason", { node });
  return { ...explanation, facts: [fact] };
}

/** Falls back to "The node" if the run has no trace. */
function nameReceiver(run: Run, { index }: Operation): string {
  return run.operationEvents.get(index)?.node ?? "The node";
}

/** Like `explainFailedOperation`, but returns no facts if the trace shows no reason. */
export function findFailureReason(run: Run, completion: Operation): CauseWithSteps {
  const { request, reply } = exchangeOf(run, completion.index);
  const node = nameReceiver(run, completion);
  const operations = [{ operation: completion, reply: { isWrong: true } }];
  const draw = (cause?: CauseWithFaults) => listWitnessSteps(run, { operations, cause });

  const outcome = describeErrorOutcome(run, completion);
  if (outcome !== null) {
    const failure = phrase("replied-with-failure", { node: senderOf(reply) ?? node, outcome });
    const refusal = request && reply && explainForwardedRefusal(run, request, reply);
    if (refusal !== undefined && !clientsExpectStateErrors(run))
      return { facts: [failure, ...refusal.facts], advice: refusal.advice, steps: draw(refusal) };
    const thrown = locateErrorReply(run, reply);
    return { ...thrown, facts: [failure, ...(thrown?.facts ?? [])], steps: draw() };
  }

  const stop = explainDownNode(run, node, request) ?? explainPausedNode(run, node, completion.time);
  if (stop !== undefined) return { facts: stop.facts, steps: draw(stop) };

  const followUp = findFailedFollowUp(run, completion);
  if (followUp?.request !== undefined && followUp.reply === undefined) {
    const type = typeOf(followUp.request);
    return { facts: [phrase("follow-up-unanswered", { node, type })], steps: draw() };
  }

  const call = request === undefined ? null : findUnansweredCall(run, request, completion.time);
  if (request === undefined || call === null || hangsEvenIfCallsReturn(run, request, call))
    return { facts: [], steps: draw() };
  return { facts: call.facts, steps: draw(call) };
}

/**
 * Whether another request of the same type timed out although all its calls returned. If so, the unanswered
 * call is probably not why `hanging` got no reply. The other request must have made the same type of call,
 * because otherwise it may just be queued behind `hanging`.
 */
export function hangsEvenIfCallsReturn(run: Run, hanging: SendEvent, { facts }: UnansweredCall): boolean {
  const isSimilarCall = (call: SendEvent): boolean =>
    MessageIndex.of(run).isRequest(call) && typeOf(call) === facts[0].params.type;
  return clientRequests(run).some(({ request, reply, hasTimedOut, until }) => {
    if (typeOf(request) !== typeOf(hanging) || reply !== undefined || !hasTimedOut) return false;
    return (
      traceCalls(run, request, until).some(isSimilarCall) && findUnansweredCall(run, request, until) === null
    );
  });
}

function explainDownNode(
  run: Run,
  node: string,
  request: SendEvent | undefined,
): CauseWithFaults | undefined {
  const drop = request && run.drops.get(request.id);
  if (drop?.reason !== "down") return undefined;
  const crash = listCrashes(run, node).findLast(({ from }) => from <= drop.at + MAX_KILL_DELAY_NS);
  return {
    facts: [phrase("was-down", { node })],
    faultSteps: crash === undefined ? [] : drawStart(run, crash),
  };
}

function explainPausedNode(run: Run, node: string, failedAt: Nanoseconds): CauseWithFaults | undefined {
  const pause = listStops(run, node).find((stop) => stop.kind === "pause" && isInForce(stop, failedAt));
  if (pause === undefined) return undefined;
  return { facts: [phrase("was-paused", { node, at: pause.from })], faultSteps: drawStart(run, pause) };
}

/**
 * A verb phrase such as `answered "cas is not supported yet"`, or null if the operation got no error reply.
 */
export function describeErrorOutcome(run: Run, completion: Operation): Phrase | null {
  const { error = null, exception } = completion;
  if (isTimeout(run, completion)) return null;
  if (exception !== undefined) {
    const reply = findErrorReply(run, completion);
    if (reply !== null) return phrase("outcome-error-reply", reply);
    const isMalformed = classifyFailure(run, completion) === "malformed-reply";
    return phrase(isMalformed ? "outcome-malformed-reply" : "outcome-unusable-reply");
  }
  // An error reply is recorded as `[:temporarily-unavailable "try later"]`.
  const [name = null, text] = isVector(error) ? error : [];
  if (name === null) return null;
  if (typeof text === "string" && text.trim() !== "")
    return phrase("outcome-error-text", { text: truncateLine(text) });
  return phrase("outcome-error-name", { error: describeError(error) });
}

/**
 * Finds the first RPC for `request` that was still unanswered at `until`. Considers the RPCs that the node
 * sent between receiving `request` and receiving its next message. Also follows RPCs triggered by their
 * replies.
 *
 * Ignores messages without a `msg_id`. Otherwise, all heartbeats of a partitioned node would count, because
 * that node never receives a next message.
 */
export function findUnansweredCall(run: Run, request: SendEvent, until: Nanoseconds): UnansweredCall | null {
  const messageIndex = MessageIndex.of(run);
  const calls = [...listReactions(run, request)];
  // The loop also visits the calls that it appends.
  for (const call of calls) {
    if (call.at > until || call.dest === request.dest || !messageIndex.isRequest(call)) continue;
    const outcome = findOutcome(run, call, until);
    if (!hasReturned(outcome)) return describeUnansweredCall(call, outcome);
    const reply = messageIndex.replyTo(call);
    const next = reply === undefined ? [] : listReactions(run, reply);
    calls.push(...next.filter((later) => later.id > call.id && findOnlyInput(run, later) === reply));
  }
  return null;
}

/** Describes the peer or service call, if any, that the node's `init` handler is still waiting for. */
export function findCallBlockingInit(run: Run, node: string): PhraseOf<"call-unanswered"> | null {
  const init = MessageIndex.of(run)
    .deliveriesTo(node)
    .find(({ message }) => typeOf(message) === "init");
  return (init && findUnansweredCall(run, init.message, Number.POSITIVE_INFINITY))?.facts[0] ?? null;
}

export function describeUnansweredCall(call: SendEvent, outcome: CallOutcome): UnansweredCall {
  const isLost = outcome.kind === "request-lost" || outcome.kind === "reply-lost";
  const cited = outcome.kind === "reply-lost" ? [call, outcome.reply] : [call];
  const params: Params["call-unanswered"] = {
    node: senderOf(call),
    callee: call.dest,
    type: typeOf(call),
    outcome: isLost ? outcome.kind : "no-reply",
    reason: isLost ? outcome.reason : null,
  };
  return { facts: [{ id: "call-unanswered", params }], cited };
}
