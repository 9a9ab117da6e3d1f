/**
 * Appends clauses to steps, to say what happened to a message: for example, it arrived late, arrived twice,
 * or was ignored.
 */

import { bodyField, findDisturbance, isUnread, type Run, type SendEvent } from "@gossip-glomers/trace";
import { findMixedRow, findUnusualOutcome } from "../conversation/conversation.ts";
import { findServiceCall, isStaleRead } from "../evidence/service-calls.ts";
import type { Step } from "../finding/story.ts";
import type { NestedPhrase } from "../wording/params.ts";
import type { Params, PhraseId } from "../wording/phrase.ts";
import type { StepOutcome } from "../wording/phrases/steps.ts";
import { findStepMessage } from "./arrange.ts";

/** The ids of the phrases that wrap a step's phrase and add a clause. */
type ClauseId = { [Id in PhraseId]: Params[Id] extends { step: NestedPhrase } ? Id : never }[PhraseId];

/** Wraps the step's phrase in the phrase `id`, which appends a clause to it. */
export function addClause<S extends Step, Id extends ClauseId>(
  step: S,
  id: Id,
  params: Omit<Params[Id], "step">,
): S {
  return { ...step, phrase: { id, params: { step: step.phrase, ...params } } };
}

/** Says what became of each message, unless it simply arrived. The steps must be sorted. */
export function annotateArrivals<S extends Step>(run: Run, steps: readonly S[]): readonly S[] {
  return steps
    .map((step, index) => annotateAge(run, step) ?? annotateLateArrival(step, steps.slice(index + 1)))
    .map((step) => annotateOutcome(run, step));
}

function annotateOutcome<S extends Step>(run: Run, drawn: S): S {
  const message = findStepMessage(run, drawn);
  if (message === undefined || drawn.role !== "told") return drawn;
  const msgId = bodyField(message, "msg_id");
  // Show the `msg_id`, which may be the only difference between an ignored request and an answered one.
  const areSomeIgnored = (findMixedRow(run, message)?.ignored ?? 0) > 0;
  const step =
    areSomeIgnored && typeof msgId === "number" ? addClause(drawn, "step-with-msg-id", { msgId }) : drawn;
  const outcome = classifyOutcome(run, message);
  // The cause already says that this reply was stale.
  if (outcome === "stale" && drawn.isRootCause) return step;
  return outcome === undefined ? step : addClause(step, "step-with-outcome", { to: message.dest, outcome });
}

/**
 * Classifies a notable outcome: unread, stale, refused or ignored. Returns undefined for an ordinary
 * delivery.
 */
export function classifyOutcome(run: Run, message: SendEvent): StepOutcome | undefined {
  if (isUnread(run, message)) return "unread";
  const call = findServiceCall(run, message);
  return call?.reply === message && isStaleRead(call) ? "stale" : findUnusualOutcome(run, message);
}

/**
 * If the network duplicated or delayed the step's message, adds a clause that says so and gives the message's
 * age on arrival. Otherwise returns undefined.
 */
function annotateAge<S extends Step>(run: Run, step: S): S | undefined {
  const message = findStepMessage(run, step);
  const disturbance = message && findDisturbance(run, message);
  if (message === undefined || disturbance === undefined) return undefined;
  const { kind, receivedAt: at } = disturbance;
  if (at === null || step.arrives === undefined) return undefined;
  const late = { at, age: at - message.at };
  return kind === "repeated"
    ? addClause(step, "step-delivered-twice", { ...late, firstAt: step.arrives })
    : addClause(step, "step-held-back", late);
}

/**
 * Adds a note if a message arrives late: after the receiver's next action, or after a later message. Steps
 * are sorted by send time, so readers would otherwise assume that it arrived before the next step.
 */
function annotateLateArrival<S extends Step>(step: S, later: readonly Step[]): S {
  const { to, arrives } = step;
  if (to === undefined || arrives === undefined) return step;
  // Skip request steps: they name the node, but it is the client that acts.
  const doesReceiverActFirst = later.some(
    (next) => next.node === to && next.role !== "request" && next.at < arrives,
  );
  if (doesReceiverActFirst) return addClause(step, "step-arriving-at", { at: arrives });
  const isOvertaken = later.some(
    (next) => next.to === to && next.arrives !== undefined && next.arrives < arrives,
  );
  return isOvertaken ? addClause(step, "step-overtaken", {}) : step;
}
