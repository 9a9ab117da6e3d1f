/**
 * Explains the runs of the broadcast and g-set workloads, which the set-full checker judges.
 *
 * There are two kinds of problem: a value that is missing from a node's last read (missing-value-case.ts),
 * and a value that should not be in a read (unexpected-values.ts).
 */

import { type ElementOutcome, identityOf, type SetAnalysis, type SetRead } from "@gossip-glomers/checkers";
import type { Datum, Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { warnOfFailedFinalReads } from "../convergence/final-reads.ts";
import { warnOfNonmonotonicReads } from "../convergence/monotonic-reads.ts";
import type { Finding } from "../finding/finding.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { historyValue, joinPhrases, phrase } from "../wording/phrase.ts";
import { createMissingValueExplainer } from "./missing-value-case.ts";
import { NodeReads } from "./node-reads.ts";
import { explainStaleReads } from "./stale-reads.ts";
import { explainUnexpectedValues } from "./unexpected-values.ts";

/** Tracing a value takes time, and one bug can lose thousands. Further values are only counted. */
const MAX_EXPLAINED_VALUES = 100;

export function explainSet(run: Run, analysis: SetAnalysis, isCutShort: boolean): readonly Finding[] {
  const { history, outcomes, convergence } = analysis;
  const lost = outcomes.filter(({ outcome }) => outcome === "lost");
  // Find values that pass Maelstrom's check, but are missing from some node's final read. Maelstrom overlooks
  // them because it checks only the last read to start in the whole cluster.
  const stale = outcomes.filter(
    ({ outcome, timeline }) => outcome !== "lost" && convergence.missing.has(identityOf(timeline.element)),
  );
  const missing = new Set([...lost, ...stale].map(({ timeline }) => identityOf(timeline.element)));
  const staleReads = analysis.forbidsStaleReads ? explainStaleReads(run, analysis) : [];
  const isCorrect = missing.size === 0 && convergence.impossible.length === 0 && staleReads.length === 0;
  return [
    // Skip missing values if the run was cut short, because they may still be in flight. `diagnose` would
    // discard these findings anyway.
    ...(isCutShort ? [] : explainMissingValues(run, history.reads, lost, stale)),
    ...explainUnexpectedValues(run, analysis, missing),
    ...staleReads,
    ...(isCorrect ? warnOfUnchecked(run, analysis) : []),
    ...(isCorrect ? warnOfNonmonotonicReads(run, history.reads, describeVanishedValue) : []),
  ];
}

function warnOfUnchecked(run: Run, { outcomes, convergence }: SetAnalysis): readonly Finding[] {
  const { valid, finalReads } = convergence;
  const failedReads = warnOfFailedFinalReads(run, finalReads);
  if (failedReads.length > 0) return failedReads;
  if (valid === "unknown") {
    return buildFindings(run, "nothing-to-check", "warning", [{ headline: phrase("nothing-to-check") }]);
  }
  const unread = outcomes.filter(
    ({ outcome, timeline }) => outcome === "never-read" && timeline.add.completion?.type === "ok",
  );
  if (unread.length === 0) return [];
  const headline = phrase("values-never-read", { count: unread.length });
  return buildFindings(run, "never-read", "warning", [buildCase({ headline, steps: [] })]);
}

function describeVanishedValue(earlier: SetRead, later: SetRead, node: string): HeadlinePhrase | undefined {
  const value = findVanishedValue(earlier.values, later.values);
  return value === undefined ? undefined : phrase("value-vanished", { node, value: historyValue(value) });
}

function findVanishedValue(earlier: readonly Datum[], later: readonly Datum[]): Datum | undefined {
  // Fast path: most nodes keep their values in order, so one scan suffices without building a set.
  let matchedCount = 0;
  for (const value of later) {
    if (value === earlier[matchedCount]) matchedCount++;
  }
  if (matchedCount === earlier.length) return undefined;
  const present = new Set(later.map(identityOf));
  return earlier.find((value) => !present.has(identityOf(value)));
}

function explainMissingValues(
  run: Run,
  reads: readonly SetRead[],
  lost: readonly ElementOutcome[],
  stale: readonly ElementOutcome[],
): readonly Finding[] {
  if (lost.length === 0 && stale.length === 0) return [];
  const lostTimelines = lost.slice(0, MAX_EXPLAINED_VALUES).map(({ timeline }) => timeline);
  const staleTimelines = stale.slice(0, MAX_EXPLAINED_VALUES).map(({ timeline }) => timeline);
  const explain = createMissingValueExplainer(run, new NodeReads(run, reads), [
    ...lostTimelines,
    ...staleTimelines,
  ]);

  // Cases are lazy, so only those that a report shows are explained.
  const lostCases = lostTimelines.map((timeline) => () => explain(timeline));
  const staleCases = staleTimelines.map((timeline, index) => () => {
    const explained = explain(timeline);
    return index === 0 ? introduceStaleValues(explained) : explained;
  });
  return [
    ...buildFindings(run, "lost-element", "error", lostCases, {
      omittedCount: lost.length - lostCases.length,
    }),
    ...buildFindings(run, "stale-element", "warning", staleCases, {
      omittedCount: stale.length - staleCases.length,
    }),
  ];
}

/** Adds a note to the first stale value that explains why it is only a warning. */
function introduceStaleValues(first: FindingCase): FindingCase {
  return { ...first, because: joinPhrases(first.because, phrase("advice-maelstrom-misses-stale-reads")) };
}
