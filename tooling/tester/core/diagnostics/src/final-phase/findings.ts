/** Explains final-phase requests that never got an acceptable reply, and final reads that differ. */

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
import { joinPhrases, phrase } from "../wording/phrase.ts";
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

function explainQuestion(run: Run, question: OpenQuestion): FindingCase {
  const { node, first, last, attemptCount, omission } = question;
  const duration = last.completion.time - first.invocation.time;
  const repeated = phrase("final-question-repeated", { attemptCount, duration });
  const describe = (headline: HeadlinePhrase, earlier: readonly Step[], focus?: Focus): FindingCase => {
    const steps = [...earlier, ...listCallSteps(run, last, focus, { isWrong: true })];
    return {
      headline,
      because: [repeated],
      steps,
      at: last.completion.time,
      node,
      operations: [last.completion.index, ...earlier.flatMap(({ operation }) => operation ?? [])],
    };
  };
  if (omission === undefined) {
    const headline = phrase("final-request-unanswered", { node, type: nameRequest(run, last.invocation) });
    return describe(headline, first === last ? [] : listCallSteps(run, first));
  }
  const key = formatValue(omission.key);
  if (omission.kind === "lost-write") {
    const { write, earlier } = omission;
    const params = {
      node,
      key,
      writer: nameNode(run, write.completion),
      value: formatValue(omission.value),
      olderValue: formatValue(omission.olderValue),
    };
    const focus = focusOnKey(omission.key);
    const steps = [earlier, write].flatMap((call) => listCallSteps(run, call, focus));
    const lost = describe(phrase("final-write-lost", params), steps, focus);
    return { ...lost, because: [phrase("final-write-came-later", params), repeated] };
  }
  if (omission.kind === "unread-write") {
    const { write, overwritten } = omission;
    const id = write.invocation.final === true ? "final-write-unread" : "final-key-empty";
    const headline = phrase(id, { node, key, writer: nameNode(run, write.completion) });
    const writes = overwritten === undefined ? [write] : [overwritten, write];
    const writeSteps = writes.flatMap((call) => listCallSteps(run, call));
    const unread = describe(headline, writeSteps, focusOnKey(omission.key));
    if (overwritten === undefined) return unread;
    const stale = phrase("final-overwrite-unread", { node, writer: nameNode(run, overwritten.completion) });
    return { ...unread, because: [stale, repeated] };
  }
  const logKey = String(omission.key);
  const commit = listAcknowledged(run, "commit_offsets", logKey).findLast(
    (exchange) => exchange.node === node && exchange.reply.at <= first.invocation.time,
  );
  // Show the commit's body. A commit is not a separate operation, so its default step would omit the offsets.
  const commitSteps = commit
    ? [focusStep(run, messageStep(run, commit.request), { on: "body" }), messageStep(run, commit.reply)]
    : [];
  const unlisted = describe(
    phrase(omission.isOutdated === true ? "final-commit-outdated" : "final-commit-unlisted", { node, key }),
    commitSteps,
    {
      on: "listed-offset",
      key: logKey,
    },
  );
  const committer = commit?.request.src;
  const asker = exchangeOf(run, last.invocation.index).request?.src;
  if (committer === undefined || asker === undefined || committer === asker) return unlisted;
  return { ...unlisted, because: [phrase("final-commit-of-other-client", { committer, asker }), repeated] };
}

function explainRefusal(run: Run, question: OpenQuestion): FindingCase {
  const explained = explainQuestion(run, question);
  return { ...explained, because: [...(explained.because ?? []), phrase("final-request-refused-by-all")] };
}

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
