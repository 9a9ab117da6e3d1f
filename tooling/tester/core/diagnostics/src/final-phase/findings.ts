/**
 * Explains the failures of the *final phase*, in which the tester heals all faults and checks that every node
 * has recovered.
 *
 * The tester retries each request in this phase until the reply is acceptable. If no reply ever is, the
 * checker reports an `OpenQuestion`. Either the request never succeeded, or the replies omitted an
 * acknowledged write or commit (`omission`). The checker also reports final reads that differ between nodes.
 */

import {
  type CompletedCall,
  type Divergence,
  type FinalPhaseAnalysis,
  formatValue,
  identityOf,
  isAskedAgain,
  type OpenQuestion,
} from "@gossip-glomers/checkers";
import { type Datum, exchangeOf, type Operation, type Run, typeOf } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { explainStaleInput } from "../causes/service-reads.ts";
import { explainDifferentTotals } from "../counter/warnings.ts";
import { listAcknowledged } from "../evidence/log-exchanges.ts";
import { nameNode } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import type { Step } from "../finding/story.ts";
import { focusStep } from "../steps/focus.ts";
import type { Focus } from "../steps/focus-kinds.ts";
import { messageStep, replyStep, requestStep, type StepMarks } from "../steps/steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { joinPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { toReadResult } from "../wording/read-result.ts";

const ERROR_KINDS = ["no-final-answer", "lost-commit", "lost-write", "unread-write"] as const;

export function explainFinalPhase(run: Run, analysis: FinalPhaseAnalysis): readonly Finding[] {
  const { open, isRefusedByAll, refusedByFollowers, disagreement, divergences, isByDefinition } = analysis;
  const errors = ERROR_KINDS.flatMap((kind) => {
    const questions = open.filter(({ omission }) => (omission?.kind ?? "no-final-answer") === kind);
    const explain = isRefusedByAll ? explainRefusal : explainQuestion;
    const cases = questions.map((question) => () => explain(run, question));
    return buildFindings(run, kind, isByDefinition ? "error" : "warning", cases);
  });
  if (disagreement !== null && isByDefinition) {
    const reads = disagreement.map(({ completion }) => completion);
    errors.push(
      ...buildFindings(run, "disagreement", "error", [
        explainDifferentTotals(run, reads, "totals-never-agreed"),
      ]),
    );
  }
  if (errors.length > 0) return errors;
  const refusals = refusedByFollowers.map((question) => () => ({
    ...explainQuestion(run, question),
    because: [phrase("advice-followers-may-refuse")],
  }));
  const diverged = divergences.map((divergence) => () => explainDivergence(run, divergence));
  return [
    ...buildFindings(run, "refusing-follower", "warning", refusals),
    ...buildFindings(run, "diverged-replicas", "warning", diverged),
  ];
}

type Omission<Kind> = Extract<OpenQuestion["omission"], { readonly kind: Kind }>;

function explainQuestion(run: Run, question: OpenQuestion): FindingCase {
  const { omission } = question;
  if (omission === undefined) return explainUnsuccessfulRequest(run, question);
  if (omission.kind === "lost-write") return explainLostWrite(run, question, omission);
  if (omission.kind === "unread-write") return explainUnreadWrite(run, question, omission);
  return explainLostCommit(run, question, omission);
}

interface RetryExplanation {
  readonly headline: HeadlinePhrase;
  readonly facts?: readonly Phrase[];
  /** The steps to show before the last attempt. */
  readonly earlierSteps: readonly Step[];
  /** The part of the last reply to show. */
  readonly focus?: Focus;
}

/** Builds a case that ends with the request's last attempt, and says how often the tester retried. */
function buildRetryCase(run: Run, question: OpenQuestion, explanation: RetryExplanation): FindingCase {
  const { node, first, last, attemptCount } = question;
  const { headline, facts = [], earlierSteps, focus } = explanation;
  const duration = last.completion.time - first.invocation.time;
  return {
    headline,
    because: [...facts, phrase("final-question-repeated", { attemptCount, duration })],
    steps: [...earlierSteps, ...listCallSteps(run, last, focus, { isWrong: true })],
    at: last.completion.time,
    node,
    operations: [last.completion.index, ...earlierSteps.flatMap(({ operation }) => operation ?? [])],
  };
}

function explainUnsuccessfulRequest(run: Run, question: OpenQuestion): FindingCase {
  const { node, first, last } = question;
  return buildRetryCase(run, question, {
    headline: phrase("final-request-unanswered", { node, type: nameRequest(run, last.invocation) }),
    earlierSteps: first === last ? [] : listCallSteps(run, first),
  });
}

/** Explains a node that kept returning an older value after a newer write was acknowledged. */
function explainLostWrite(run: Run, question: OpenQuestion, omission: Omission<"lost-write">): FindingCase {
  const { write, earlier } = omission;
  const params = {
    node: question.node,
    key: formatValue(omission.key),
    writer: nameNode(run, write.completion),
    value: formatValue(omission.value),
    olderValue: formatValue(omission.olderValue),
  };
  const focus = focusOnKey(omission.key);
  return buildRetryCase(run, question, {
    headline: phrase("final-write-lost", params),
    facts: [phrase("final-write-came-later", params)],
    earlierSteps: [earlier, write].flatMap((call) => listCallSteps(run, call, focus)),
    focus,
  });
}

/** Explains an acknowledged write that never became visible on the node. */
function explainUnreadWrite(
  run: Run,
  question: OpenQuestion,
  omission: Omission<"unread-write">,
): FindingCase {
  const { node } = question;
  const { key, write, overwritten } = omission;
  const id = write.invocation.final === true ? "final-write-unread" : "final-key-empty";
  const facts: Phrase[] = [];
  const earlierSteps: Step[] = [];
  if (overwritten !== undefined) {
    facts.push(phrase("final-overwrite-unread", { node, writer: nameNode(run, overwritten.completion) }));
    earlierSteps.push(...listCallSteps(run, overwritten));
  }
  earlierSteps.push(...listCallSteps(run, write));
  return buildRetryCase(run, question, {
    headline: phrase(id, { node, key: formatValue(key), writer: nameNode(run, write.completion) }),
    facts,
    earlierSteps,
    focus: focusOnKey(key),
  });
}

/** Explains a node that acknowledged a commit, but then listed no offset or an older one. */
function explainLostCommit(run: Run, question: OpenQuestion, omission: Omission<"lost-commit">): FindingCase {
  const { node, first, last } = question;
  const logKey = String(omission.key);
  const commit = listAcknowledged(run, "commit_offsets", logKey).findLast(
    (exchange) => exchange.node === node && exchange.reply.at <= first.invocation.time,
  );
  const facts: Phrase[] = [];
  const earlierSteps: Step[] = [];
  if (commit !== undefined) {
    // Show the commit's body. A commit is not a separate operation, so its default step would omit the
    // offsets.
    earlierSteps.push(focusStep(run, messageStep(run, commit.request), { on: "body" }));
    earlierSteps.push(messageStep(run, commit.reply));
    const committer = commit.request.src;
    const asker = exchangeOf(run, last.invocation.index).request?.src;
    if (asker !== undefined && asker !== committer) {
      facts.push(phrase("final-commit-of-other-client", { committer, asker }));
    }
  }
  const id = omission.isOutdated === true ? "final-commit-outdated" : "final-commit-unlisted";
  return buildRetryCase(run, question, {
    headline: phrase(id, { node, key: formatValue(omission.key) }),
    facts,
    earlierSteps,
    focus: { on: "listed-offset", key: logKey },
  });
}

/** Like `explainQuestion`, for a request that every node refused. */
function explainRefusal(run: Run, question: OpenQuestion): FindingCase {
  const explained = explainQuestion(run, question);
  return { ...explained, because: [...(explained.because ?? []), phrase("final-request-refused-by-all")] };
}

/**
 * Returns the operation's name. A request that the tester repeated has a generic name, so its message type is
 * used instead.
 */
function nameRequest(run: Run, invocation: Operation): string {
  const { request } = exchangeOf(run, invocation.index);
  return isAskedAgain(invocation) && request !== undefined ? typeOf(request) : invocation.f;
}

function explainDivergence(run: Run, { key, reads }: Divergence): FindingCase {
  const [first, second] = reads;
  const writes = [first.write, second.write].filter((call) => call !== undefined);
  const steps = [
    ...writes.flatMap((write) => listCallSteps(run, write)),
    ...reads.flatMap((read) => listCallSteps(run, read, focusOnKey(key))),
  ];
  // Nodes that keep their data in a service have no replicas, so look for a stale service read.
  const stale = explainStaleInput(run, first.completion) ?? explainStaleInput(run, second.completion);
  return {
    headline: phrase("txn-replicas-diverge", {
      key: formatValue(key),
      node: nameNode(run, first.completion),
      result: toReadResult(first.value),
      otherNode: nameNode(run, second.completion),
      otherResult: toReadResult(second.value),
    }),
    because: stale === undefined ? [] : joinPhrases(...stale.facts, stale.advice),
    steps: steps.sort((a, b) => a.at - b.at),
    at: second.completion.time,
    operations: [...writes, ...reads].map(({ completion }) => completion.index),
  };
}

function focusOnKey(key: Datum): Focus {
  return { on: "keys", keys: new Set([identityOf(key)]) };
}

function listCallSteps(run: Run, call: CompletedCall, focus?: Focus, marks?: StepMarks): readonly Step[] {
  return [requestStep(run, call.invocation), focusStep(run, replyStep(run, call.completion, marks), focus)];
}
