/**
 * Classifies the findings that report an absence. Each predicate includes those that are indented below it:
 *
 *     lacksReplyOrSuccess
 *         a missing reply           an answer to the first question "no-reply", except a late reply
 *         isUnexplainedFailure      operations failed, and the finding does not say why
 *             isAboutTimeout        the operation that it shows timed out
 *             reportsNoSuccess
 *                 isSuccessCount    too few operations succeeded, or none of some type
 *                 isNothingChecked  the checker had no successful read to judge
 *     isMissingUpdate               the final reads lack something that was acknowledged
 */
import type { Operation, Run } from "@gossip-glomers/history";
import { boundPartialSums } from "../counter/adds.ts";
import { classifyFailure, type Failure } from "../exceptions/client-failure.ts";
import { hasKind } from "../finding/kinds.ts";
import { getTraits } from "../finding/traits.ts";
import type { Finding } from "../finding.ts";
import { isExpectedFailure, listFailures, mayFollowFromLoss } from "../stats/expected-failures.ts";
import { questionAnsweredBy } from "./questions.ts";

export function isMissingUpdate(run: Run, finding: Finding): boolean {
  if (hasKind(finding, "wrong-total")) return mayAllTotalsLackAdds(run, finding);
  return getTraits(finding).absence === "update";
}

/**
 * After adds of 5 and -3, losing some gives a total from -3 to 5. Any other total has counted an add twice or
 * invented one, which is a wrong answer and not an absence. One such case suffices to keep the finding.
 */
function mayAllTotalsLackAdds(run: Run, { story }: Finding): boolean {
  const { min, max } = boundPartialSums(run);
  return [story, ...story.others].every(({ phrases: { headline } }) => {
    if (headline?.id !== "wrong-total") return false;
    const total = Number(headline.params.total);
    return min <= total && total <= max;
  });
}

/**
 * Whether the rest of a run could have disproved the finding: an update may still arrive, and a read may still
 * succeed. A wrong total comes from a final read, so that run did reach its end.
 */
export function needsEndOfRun(finding: Finding): boolean {
  const { absence } = getTraits(finding);
  return (absence === "update" || absence === "read") && !hasKind(finding, "wrong-total");
}

export function isNothingChecked(finding: Finding): boolean {
  return getTraits(finding).absence === "read";
}

export function isSuccessCount(finding: Finding): boolean {
  return getTraits(finding).absence === "success";
}

/** Whether a finding says only that operations failed, or that there was nothing to check. */
export function reportsNoSuccess(finding: Finding): boolean {
  return isSuccessCount(finding) || isNothingChecked(finding);
}

export function isUnexplainedFailure(run: Run, finding: Finding): boolean {
  return reportsNoSuccess(finding) || isAboutTimeout(run, finding);
}

/** Whether a finding is a missing reply or an unexplained failure. A late reply is not missing. */
export function lacksReplyOrSuccess(run: Run, finding: Finding): boolean {
  if (hasKind(finding, "late-reply")) return false;
  return questionAnsweredBy(finding) === "no-reply" || isUnexplainedFailure(run, finding);
}

/** Whether a finding is about failed operations, and the one that it shows timed out. */
export function isAboutTimeout(run: Run, finding: Finding): boolean {
  if (!hasKind(finding, "unexpected-exception") && !isSuccessCount(finding)) return false;
  const [first] = finding.operations;
  return first !== undefined && didOperationFailWith(run, first, "timeout");
}

/** @param index the operation's index in the history */
export function didOperationFailWith(run: Run, index: number, failure: Failure): boolean {
  const op = findOperation(run, index);
  return op !== undefined && classifyFailure(run, op) === failure;
}

/** Whether a finding cites an operation whose result the checker needs. */
export function concernsRead(run: Run, { operations }: Finding): boolean {
  return operations.map((index) => findOperation(run, index)?.f).some((f) => f === "read" || f === "poll");
}

/** Whether a finding reports only failures that a correct node would have had, too. */
export function isExpectedAbsence(run: Run, finding: Finding): boolean {
  if (!isSuccessCount(finding)) return false;
  const failures = listFailures(run);
  // A test that demands availability demands it despite lost messages, so a loss is no excuse there.
  if (hasKind(finding, "unavailable")) return failures.every((failure) => isExpectedFailure(run, failure));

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
