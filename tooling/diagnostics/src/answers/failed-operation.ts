/**
 * Why a request got no answer, as far as messages tell. Either it never arrived, or its node first asked another node or a service,
 * and got no answer itself. A node that waits for another one fails as soon as the network is cut between them.
 */

import { bodyField, exchangeOf, type Run, typeOf } from "@gossip-glomers/checkers";
import {
  isClient,
  isVector,
  type Nanoseconds,
  type Operation,
  type SendEvent,
} from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { operationMessageIds } from "../evidence/operations.ts";
import { KEY_DOES_NOT_EXIST, listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import { classifyFailure, findErrorReply, isTimeout } from "../exceptions/client-failure.ts";
import type { ClaimedCase } from "../finding/build-case.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { describeError } from "../steps/describe-operation.ts";
import { faultSteps } from "../steps/fault-steps.ts";
import { messageStep, replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { ClaimOf } from "../wording/claim.ts";
import { quoteExcerpt } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

interface Reason extends Cause {
  /** The request, what its node did for it, and how it ended. */
  readonly steps: readonly Step[];
}

/** The first operation of several that did not succeed, as a finding tells it: it ended with `completion`. */
export function explainFirstFailure(run: Run, completion: Operation): Omit<ClaimedCase, "headline"> {
  const { index, time: at } = completion;
  const { node } = run.operationEvents.get(index) ?? {};
  const { claims, ...why } = explainFailedOperation(run, completion);
  const first = {
    kind: "first-to-fail",
    type: completion.f,
    ...(node === undefined ? {} : { node }),
  } as const;
  return {
    ...why,
    claims: [first, ...claims],
    at,
    operations: [index],
    messages: operationMessageIds(run, index),
  };
}

/** A kill is noted when it is done, and the node is down a little before that. */
export const MAX_KILL_DELAY_NS: Nanoseconds = 5e8;

/** Why the operation that ended with `completion` did not succeed. */
export function explainFailedOperation(run: Run, completion: Operation): Reason {
  const { request, reply } = exchangeOf(run, completion.index);
  // Where no trace tells who it was, "it" is the operation that was just named.
  const node = run.operationEvents.get(completion.index)?.node ?? "It";
  const steps = [requestStep(run, completion), replyStep(run, completion, { isWrong: true })];
  const refusal = describeErrorOutcome(run, completion);
  if (refusal !== null) {
    const advice = listServiceCalls(run).some(createsInVain) ? NEVER_CREATED : undefined;
    return { ...cause({ kind: "replied-with-failure", node: reply?.src ?? node, refusal }, advice), steps };
  }
  const drop = run.drops.get(request?.id ?? -1);
  if (drop?.reason === "down") {
    const isEnd = (step: Step) => step.role === "killed" && step.node === node;
    const end = faultSteps(run, 0, drop.at + MAX_KILL_DELAY_NS).findLast(isEnd);
    const first = end === undefined ? [] : [{ ...end, isGuilty: true }];
    return { claims: [{ kind: "was-down", node }], steps: [...first, ...steps] };
  }
  const pause = faultSteps(run, 0, completion.time).findLast((step) => step.node === node);
  if (pause?.role === "cut")
    return {
      claims: [{ kind: "was-paused", node, at: pause.at }],
      steps: [{ ...pause, isGuilty: true }, ...steps],
    };
  const errand = request === undefined ? null : findUnansweredCall(run, request, completion.time);
  if (errand !== null) return { claims: errand.claims, steps: [...steps, ...errand.steps] };
  if (completion.type !== "info" && !isTimeout(run, completion))
    return { ...cause({ kind: "gave-no-reason", node }), steps };
  const work = request && findCasContention(run, request, completion.time);
  return { ...(work ?? cause({ kind: "gave-no-answer", node })), steps };
}

const NEVER_CREATED = phrase("advice-lww-kv-never-creates");
const createsInVain = ({ request, reply: answer }: ServiceCall): boolean =>
  bodyField(request, "create_if_not_exists") === true && bodyField(answer, "code") === KEY_DOES_NOT_EXIST;

/** Fewer refusals need not take long. */
const MANY = 10;

/** A service that refused a node again and again while a request was open, for this client or for others. */
export function findCasContention(run: Run, { id, dest }: SendEvent, until: Nanoseconds): Cause | undefined {
  const since = run.deliveries.get(id) ?? Number.POSITIVE_INFINITY;
  const all = listServiceCalls(run).filter(
    ({ node, type, isOk: isDone, request, reply: answer }) =>
      node === dest && type === "cas" && !isDone && request.at >= since && answer.at <= until,
  );
  const service = all[0]?.service ?? "";
  const refused = all.filter((call) => call.service === service);
  if (refused.length < MANY) return undefined;
  const isMissing = refused.every(({ reply: answer }) => bodyField(answer, "code") === KEY_DOES_NOT_EXIST);
  return cause(
    { kind: "refused-many-cas", node: dest, service, count: refused.length, isMissing, messages: [id] },
    isMissing
      ? phrase("advice-write-key-first")
      : service === "lin-kv"
        ? phrase("advice-read-before-each-try")
        : phrase("advice-cas-needs-newest-value", { service }),
  );
}

/** `answered "cas is not supported yet"`; null of an operation that had no answer. */
export function describeErrorOutcome(run: Run, completion: Operation): Phrase | null {
  const { error = null, exception } = completion;
  if (isTimeout(run, completion)) return null;
  if (exception !== undefined) {
    const reply = findErrorReply(run, completion);
    if (reply !== null) return phrase("outcome-error-reply", { reply: phrase("error-reply", reply) });
    const isMalformed = classifyFailure(run, completion) === "malformed-reply";
    return phrase(isMalformed ? "outcome-malformed-reply" : "outcome-unusable-reply");
  }
  // `[:temporarily-unavailable "try later"]`; `:net-timeout` is no answer.
  const [kind = null, text] = isVector(error) ? error : [];
  if (kind === null) return null;
  return typeof text === "string" && text.trim() !== ""
    ? phrase("outcome-error-text", { text: quoteExcerpt(text, 8) })
    : phrase("outcome-error-name", { error: describeError(error) });
}

/** A message that a node sent while it worked on a request, and that led to nothing: it was lost, or had no answer. */
export interface UnansweredCall {
  readonly claims: readonly [ClaimOf<"call-unanswered">];
  readonly steps: readonly Step[];
}

/**
 * The first errand of a node for a request that failed. Only messages that it sent before anything else reached it were surely for
 * this request.
 */
export function findUnansweredCall(run: Run, request: SendEvent, until: Nanoseconds): UnansweredCall | null {
  const journal = Journal.of(run);
  const node = request.dest;
  const from = journal.arrivalPosition(request);
  const next =
    journal.deliveriesTo(node).find(({ position: at }) => at > from)?.position ?? Number.POSITIVE_INFINITY;
  const asked = journal.sentBetween(node, from, next).find((message) => {
    if (message.at > until || isClient(message.dest) || message.dest === node) return false;
    if (!run.deliveries.has(message.id)) return true;
    const answer = journal.replyTo(message);
    return answer === undefined
      ? bodyField(message, "msg_id") !== undefined
      : journal.timeAt(journal.arrivalPosition(answer)) > until;
  });
  if (asked === undefined) return null;
  const answer = journal.replyTo(asked);
  const [question, reply] = [asked, answer].map((message) => run.drops.get(message?.id ?? -1)?.reason);
  const messages = [asked, ...(reply === undefined || answer === undefined ? [] : [answer])];
  const claim = {
    kind: "call-unanswered",
    node,
    other: asked.dest,
    text: quoteExcerpt(typeOf(asked) || "a message", 2),
    fate:
      question !== undefined ? "was lost" : reply !== undefined ? "was answered in vain" : "had no answer",
    reason: question ?? reply ?? null,
    messages: messages.map(({ id }) => id),
  } as const;
  return {
    claims: [claim],
    steps: messages.map((message, place) =>
      messageStep(run, message, place === messages.length - 1 ? { isGuilty: true } : {}),
    ),
  };
}
