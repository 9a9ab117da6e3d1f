/**
 * Classifies the findings that report an absence. There are four classes:
 *
 * - a missing reply: the answer to the first question "no-reply"
 * - an unexplained failure: operations failed or timed out, and the finding does not say why
 * - nothing checked: the checker had no successful read to judge, which also counts as an unexplained failure
 * - a missing update: the final reads lack something that was acknowledged
 */
import type { Run } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { classifyFailure, type Failure } from "../exceptions/client-failure.ts";
import type { Finding } from "../finding.ts";
import { isExpectedFailure, listFailures, mayFollowFromLoss } from "../stats/expected-failures.ts";
import { questionAnsweredBy } from "./questions.ts";

const NOTHING_CHECKED_KINDS: ReadonlySet<string> = new Set([
  "no-final-read",
  "nothing-polled",
  "nothing-to-check",
]);

/** An acknowledged update did not show up in the final reads. */
const MISSING_UPDATE_KINDS: ReadonlySet<string> = new Set([
  "lost-element",
  "lost-write",
  "stale-element",
  "wrong-total",
]);

export function isMissingUpdate({ kind }: Finding): boolean {
  return MISSING_UPDATE_KINDS.has(kind);
}

export function isNothingChecked({ kind }: Finding): boolean {
  return NOTHING_CHECKED_KINDS.has(kind);
}

/** Whether a finding only counts operations: too few succeeded, or none of some type. */
export function countsFailures({ kind }: Finding): boolean {
  return kind === "never-ok" || kind === "unavailable";
}

/** Whether a finding says only that operations failed, or that there was nothing to check. */
export function reportsNoSuccess(finding: Finding): boolean {
  return countsFailures(finding) || isNothingChecked(finding);
}

export function isUnexplainedFailure(run: Run, finding: Finding): boolean {
  return reportsNoSuccess(finding) || isAboutTimeout(run, finding);
}

/** Whether a finding is a missing reply or an unexplained failure. A late reply is not missing. */
export function isFailure(run: Run, finding: Finding): boolean {
  if (finding.kind === "late-reply") return false;
  return questionAnsweredBy(finding) === "no-reply" || isUnexplainedFailure(run, finding);
}

/** Whether a finding is about failed operations, and the one that it shows timed out. */
export function isAboutTimeout(run: Run, finding: Finding): boolean {
  if (finding.kind !== "unexpected-exception" && !countsFailures(finding)) return false;
  const [first] = finding.operations;
  return first !== undefined && hasFailed(run, first, "timeout");
}

/** Whether the operation with this index in the history failed in that way. */
export function hasFailed(run: Run, index: number, failure: Failure): boolean {
  const op = findOperation(run, index);
  return op !== undefined && classifyFailure(run, op) === failure;
}

/** Whether a finding cites an operation whose result the checker needs. */
export function concernsRead(run: Run, { operations }: Finding): boolean {
  return operations.map((index) => findOperation(run, index)?.f).some((f) => f === "read" || f === "poll");
}

/** Whether a finding reports only failures that a correct node would have had, too. */
export function isExpectedAbsence(run: Run, finding: Finding): boolean {
  if (!countsFailures(finding)) return false;
  const failures = listFailures(run);
  // A test that demands availability demands it despite lost messages, so a loss is no excuse there.
  if (finding.kind === "unavailable") return failures.every((failure) => isExpectedFailure(run, failure));

  // `never-ok` is about the operations with the `f` of its first one.
  const [first] = finding.operations;
  const name = first === undefined ? undefined : findOperation(run, first)?.f;
  return failures
    .filter(({ f }) => f === name)
    .every((failure) => isExpectedFailure(run, failure) || mayFollowFromLoss(run, failure));
}

function findOperation(run: Run, index: number): Operation | undefined {
  return run.operationEvents.get(index)?.op ?? run.history.find((op) => op.index === index);
}
