/** Warnings for counter runs without any incorrect read. */
import { type CounterAnalysis, findDisagreement, isInteger, totalOf } from "@gossip-glomers/checkers";
import type { Operation, Run } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { warnOfFailedFinalReads } from "../convergence/final-reads.ts";
import { warnOfNonmonotonicReads } from "../convergence/monotonic-reads.ts";
import type { Finding } from "../finding/finding.ts";
import { replyStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";
import { boundPartialSums } from "./adds.ts";

export function warnOfCounter(run: Run, analysis: CounterAnalysis): readonly Finding[] {
  const isUndecided = analysis.finalReads.some(({ valid }) => valid === "unknown");
  return [
    ...(isUndecided ? warnOfUndecided(run, analysis) : warnOfDisagreement(run, analysis)),
    ...warnOfUncheckedNodes(run, analysis),
    ...warnOfFallingTotals(run, analysis),
  ];
}

/** Warns that the checker gave up, because indeterminate adds allow too many totals. */
function warnOfUndecided(run: Run, { indeterminate }: CounterAnalysis): readonly Finding[] {
  const undecided = {
    headline: phrase("last-reads-undecided"),
    because: [phrase("too-many-indeterminate-adds", { count: indeterminate.length })],
    operations: indeterminate.slice(0, 1).map(({ index }) => index),
  };
  return buildFindings(run, "undecided", "warning", [undecided]);
}

function warnOfUncheckedNodes(run: Run, { finalCalls, isChecked }: CounterAnalysis): readonly Finding[] {
  if (finalCalls.length > 0) return warnOfFailedFinalReads(run, finalCalls);
  if (isChecked) return [];
  return buildFindings(run, "no-final-read", "warning", [{ headline: phrase("no-final-read") }]);
}

/**
 * Warns if the final reads differ. Indeterminate adds allow several totals, but the nodes should agree on
 * one.
 */
function warnOfDisagreement(run: Run, { finalReads }: CounterAnalysis): readonly Finding[] {
  const differing = findDisagreement(
    finalReads.map(({ read }) => ({ completion: read })),
    ({ completion }) => run.operationEvents.get(completion.index)?.node ?? completion.index,
  );
  if (differing === null) return [];
  const reads = differing.map(({ completion }) => completion);
  return buildFindings(run, "disagreement", "warning", [
    explainDifferentTotals(run, reads, "both-totals-are-allowed"),
  ]);
}

export function explainDifferentTotals(
  run: Run,
  reads: readonly Operation[],
  reason: "both-totals-are-allowed" | "totals-never-agreed",
): FindingCase {
  return {
    headline: phrase("totals-differ", { reads: reads.map((read) => describeRead(run, read)) }),
    because: [phrase(reason)],
    at: Math.min(...reads.map(({ time }) => time)),
    operations: reads.map(({ index }) => index),
    steps: reads.map((read) => replyStep(run, read, { isWrong: true })),
  };
}

/**
 * Warns if a node's total decreases. Skips runs with negative adds. Also skips runs with an impossible total,
 * because the decrease may just correct that total.
 */
function warnOfFallingTotals(run: Run, { reads, impossible }: CounterAnalysis): readonly Finding[] {
  const hasDecrements = boundPartialSums(run).min < 0;
  if (hasDecrements || impossible.length > 0) return [];
  const withTotals = reads.filter(({ completion }) => isInteger(completion.value));
  return warnOfNonmonotonicReads(run, withTotals, (earlier, later, node) => {
    const from = totalOf(earlier.completion);
    const to = totalOf(later.completion);
    return to < from ? phrase("total-fell", { node, from: `${from}`, to: `${to}` }) : undefined;
  });
}

function describeRead(run: Run, read: Operation): { readonly node: string | null; readonly total: string } {
  return { node: run.operationEvents.get(read.index)?.node ?? null, total: `${totalOf(read)}` };
}
