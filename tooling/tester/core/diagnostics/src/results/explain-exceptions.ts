/**
 * Explains the operations that ended in an exception. Maelstrom only counts them.
 *
 * A client throws on a timeout, an error that its workload does not expect, or a malformed reply.
 * ../triage/malformed-reply.ts handles the last.
 */

import { type ExceptionsAnalysis, isTimeout } from "@gossip-glomers/checkers";
import { findLastExchange, type Operation, type Run } from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import { explainForwardedRefusal } from "../causes/service-updates.ts";
import { locateErrorReply } from "../crashes/thrown-error.ts";
import { findAskedNode, findInvocation, listOperationMessageIds } from "../evidence/operations.ts";
import {
  classifyFailure,
  findErrorReply,
  findReplier,
  quoteReplyInException,
} from "../exceptions/client-failure.ts";
import type { Finding } from "../finding/finding.ts";
import { findFailureReason } from "../replies/failed-operation.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { explainMalformedReplies } from "../triage/malformed-reply.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** A generous limit, because the exception's text is the only explanation. */
const MAX_QUOTED_WORDS = 20;

export function explainExceptions(run: Run, { operations }: ExceptionsAnalysis): readonly Finding[] {
  const isMalformed = (op: Operation) => classifyFailure(run, op) === "malformed-reply";
  const others = operations.filter((op) => !isMalformed(op));
  const getGroup = (op: Operation) => identifyGroup(run, op);
  return [
    ...explainMalformedReplies(run, operations.filter(isMalformed)),
    ...buildFindingsByNode(run, "unexpected-exception", "warning", others, getGroup, (op) =>
      explainException(run, op),
    ),
  ];
}

/**
 * Groups by node and operation type, because the consequences differ. A failed read is harmless, but a failed
 * update has an unknown outcome. If the node is unknown, the exception's class takes its place.
 */
function identifyGroup(run: Run, op: Operation): string {
  const source = findAskedNode(run, op) === undefined ? op.exception?.class : findReplier(run, op);
  return `${source} ${op.f}`;
}

function explainException(run: Run, op: Operation): FindingCase {
  const node = findReplier(run, op);
  const explanation = isTimeout(run, op) ? explainTimeout(run, op, node) : explainError(run, op, node);
  // Blame the node that replied. By default a finding blames the request's receiver, and the two may differ.
  const blame = findLastExchange(run, op).reply === undefined ? {} : { node };
  return buildCase({
    ...explanation,
    at: op.time,
    operations: [op.index],
    messages: listOperationMessageIds(run, op.index),
    ...blame,
  });
}

function explainTimeout(run: Run, op: Operation, node: string): CaseDraft {
  const time = op.time - findInvocation(run, op).time;
  const { facts, lines, steps } = findFailureReason(run, op);
  return {
    headline: phrase("request-timed-out", { node, type: op.f, time }),
    facts,
    lines,
    advice: describeConsequence(op),
    steps,
    details: [quoteException(op)],
    quotes: [],
    traits: { absence: "reply" },
  };
}

function explainError(run: Run, op: Operation, node: string): CaseDraft {
  const { class: name = "", message = "" } = op.exception ?? {};
  const details = [
    quoteReplyInException(op) ?? phrase("detail-exception", { name, text: truncateLine(message) }),
  ];
  const operations = [{ operation: op, reply: { isWrong: true } }];
  const common = { advice: describeConsequence(op), steps: listWitnessSteps(run, { operations }), details };
  const error = findErrorReply(run, op);
  if (error === null) {
    return {
      ...common,
      headline: phrase("ended-in-exception", { node, type: op.f }),
      facts: describeException(op, node),
    };
  }
  const { request, reply } = findLastExchange(run, op);
  const refusal = request && reply && explainForwardedRefusal(run, request, reply);
  const thrown = refusal === undefined ? locateErrorReply(run, reply) : undefined;
  return {
    ...common,
    ...thrown,
    ...(refusal && {
      facts: refusal.facts,
      steps: listWitnessSteps(run, { operations, cause: refusal }),
    }),
    advice: (refusal ?? common).advice,
    headline: phrase("replied-with-unexpected-error", { node, type: op.f, error }),
    quotes: error.isAbridged ? [quoteReplyInException(op) ?? quoteException(op)] : [],
  };
}

/** Quotes the exception's message, or names its class if it has no message. */
function describeException({ exception }: Operation, node: string): readonly Phrase[] {
  const excerpt = firstWords(exception?.message ?? "", MAX_QUOTED_WORDS);
  if (excerpt !== "") return [phrase("client-reported", { node, excerpt })];
  return exception?.class ? [phrase("client-threw", { name: exception.class })] : [];
}

/** Describes what the failure means for the check. Used as the advice if no cause is known. */
function describeConsequence({ f }: Operation): Phrase | undefined {
  return f === "read" ? phrase("advice-read-cannot-be-checked") : undefined;
}

function quoteException({ exception }: Operation): Phrase {
  return phrase("detail-error-message", { text: truncateLine(exception?.message ?? "") });
}
