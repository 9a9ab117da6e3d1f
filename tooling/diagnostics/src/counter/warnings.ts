/**
 * Warnings about a counter whose final reads are not wrong. Maelstrom's checker looks only at those, and
 * accepts any total that the adds of unknown outcome allow, so a broken counter can pass it.
 */
import { type CounterTotals, deltaOf, pairCalls, type Run, totalOf } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { replyStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";

/** The checker gives up if adds of unknown outcome allow too many totals. */
function hasCheckerGivenUp({ acceptable }: CounterTotals): boolean {
  return acceptable === null;
}

export function warnOfUndecided(run: Run, totals: CounterTotals): readonly Finding[] {
  const { indeterminate } = totals;
  const [first] = indeterminate;
  if (!hasCheckerGivenUp(totals) || first === undefined) return [];
  return buildFindings(run, "undecided", "warning", [
    {
      headline: phrase("last-reads-undecided"),
      because: [phrase("too-many-indeterminate-adds", { count: indeterminate.length })],
      at: first.time,
      operations: [first.index],
    },
  ]);
}

/** Without a successful final read there is nothing to reject, so the run is valid. */
export function warnOfNoFinalRead(run: Run, { finalReads }: CounterTotals): readonly Finding[] {
  if (finalReads.length > 0) return [];
  const hasRead = run.history.some(({ f }) => f === "read");
  const because = [
    phrase("maelstrom-calls-valid"),
    phrase(hasRead ? "advice-why-last-reads-failed" : "history-has-no-read"),
  ];
  return buildFindings(run, "no-final-read", "warning", [{ headline: phrase("no-final-read"), because }]);
}

/** Adds of unknown outcome make several totals acceptable, but the nodes should still agree on one. */
export function warnOfDisagreement(run: Run, totals: CounterTotals): readonly Finding[] {
  const { finalReads } = totals;
  const [first] = finalReads;
  const other = finalReads.find(({ value }) => value !== first?.value);
  if (hasCheckerGivenUp(totals) || first === undefined || other === undefined) return [];
  const reads = [first, other];
  return buildFindings(run, "disagreement", "warning", [
    {
      headline: phrase("totals-differ", { reads: reads.map((read) => describeRead(run, read)) }),
      because: [phrase("maelstrom-accepts-both-totals")],
      at: first.time,
      operations: reads.map(({ index }) => index),
      steps: reads.map((read) => replyStep(run, read, { isWrong: true })),
    },
  ]);
}

/**
 * Warns of non-final reads that no delay can explain: above the sum of all increments that had begun, or
 * below that of all decrements. After adds of 3 and -1, for example, any total from -1 to 3 passes.
 */
export function warnOfImpossibleReads(run: Run): readonly Finding[] {
  const failedCalls = pairCalls(run.history).filter(({ completion }) => completion?.type === "fail");
  const failedInvocations = new Set(failedCalls.map(({ invocation }) => invocation));
  const cases: FindingCase[] = [];
  let min = 0;
  let max = 0;
  for (const operation of run.history) {
    const { f, type, final, value, index, time } = operation;
    if (f === "add" && type === "invoke" && !failedInvocations.has(operation)) {
      min += Math.min(deltaOf(operation), 0);
      max += Math.max(deltaOf(operation), 0);
    }
    const isNonFinalRead = f === "read" && type === "ok" && final !== true;
    // The checker validates only final reads, so an imported history may have any value in the others.
    const isInteger = typeof value === "bigint" || Number.isInteger(value);
    if (!isNonFinalRead || !isInteger) continue;
    const total = totalOf(operation);
    if (min <= total && total <= max) continue;
    cases.push({
      headline: phrase("impossible-total", { ...describeRead(run, operation), min, max }),
      at: time,
      operations: [index],
      steps: [replyStep(run, operation, { isWrong: true })],
    });
  }
  return buildFindings(run, "impossible-read", "warning", cases, {
    advice: phrase("advice-maelstrom-judges-last-reads"),
  });
}

function describeRead(run: Run, read: Operation): { readonly node: string | null; readonly total: string } {
  return { node: run.operationEvents.get(read.index)?.node ?? null, total: `${totalOf(read)}` };
}
