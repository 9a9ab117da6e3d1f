/** Explains the violations of a queue's delivery guarantees. */

import {
  abbreviate,
  type DescribedCall,
  type DescribedOutcome,
  isEmptyDequeue,
  type MissingElement,
  type QueueAnalysis,
  readErrorName,
  type UnexpectedElement,
} from "@gossip-glomers/checkers";
import { type Call, type Datum, printEdn, type Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { describeCall } from "../steps/describe-call.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";

/** A longer element is abbreviated in a sentence. */
const MAX_ELEMENT_CHARS = 20;

export function explainQueue(run: Run, { lost, undrained, unexpected }: QueueAnalysis): readonly Finding[] {
  const lostCases = lost.map((element) => () => explainLostElement(run, element));
  const findings = [...buildFindings(run, "lost-element", "error", lostCases)];
  for (const [kind, elements] of Map.groupBy(unexpected, (element) => element.kind)) {
    const cases = elements.map((element) => () => explainUnexpectedElement(run, element));
    findings.push(...buildFindings(run, kind, "error", cases));
  }
  if (findings.length > 0 || undrained.length === 0) return findings;
  const headline = phrase("queue-elements-undrained", { count: undrained.length });
  return buildFindings(run, "never-read", "warning", [{ headline, because: [phrase("advice-drain-last")] }]);
}

function explainLostElement(run: Run, { value, enqueue, emptiedBy }: MissingElement): FindingCase {
  const headline = phrase("queue-element-lost", { value: abbreviate(value, MAX_ELEMENT_CHARS) });
  if (emptiedBy === undefined) return buildQueueCase(run, headline, value, enqueue, undefined);
  return buildQueueCase(run, headline, value, emptiedBy, enqueue);
}

function explainUnexpectedElement(run: Run, element: UnexpectedElement): FindingCase {
  const { kind: reason, value, delivery, related } = element;
  const headline = phrase("queue-element-unexpected", {
    value: abbreviate(value, MAX_ELEMENT_CHARS),
    reason,
  });
  // `related` and `delivery` are the same call if a single drain returned the element twice. Show that call
  // only once.
  return buildQueueCase(run, headline, value, delivery, related === delivery ? undefined : related);
}

function buildQueueCase(
  run: Run,
  headline: HeadlinePhrase,
  value: Datum,
  wrong: Call,
  related: Call | undefined,
): FindingCase {
  const operations = [describeCall(printCall(wrong), { isWrong: true })];
  if (related !== undefined) operations.push(describeCall(printCall(related)));
  return buildCase({
    headline,
    label: phrase("label-element", { value: abbreviate(value, MAX_ELEMENT_CHARS) }),
    at: (wrong.completion ?? wrong.invocation).time,
    steps: listWitnessSteps(run, { operations }),
  });
}

function printCall(call: Call): DescribedCall {
  const { f, value } = call.invocation;
  const text = f === "enqueue" ? `${f}(${printEdn(value)})` : `${f}()`;
  return { ...call, text, outcome: printOutcome(call), isReadOnly: false };
}

function printOutcome({ completion }: Call): DescribedOutcome {
  if (completion?.type === "ok") {
    return { type: "ok", output: completion.f === "enqueue" ? null : printEdn(completion.value) };
  }
  if (completion?.type !== "fail") return { type: "info" };
  return { type: "fail", error: isEmptyDequeue(completion) ? "empty" : (readErrorName(completion) ?? null) };
}
