/**
 * Explains the runs of the broadcast and g-set workloads, which the set-full checker judges.
 *
 * There are two kinds of problem: a value that is missing from a node's last read (missing-value-case.ts),
 * and a value that should not be in a read (unexpected-values.ts).
 */
import { type ElementOutcome, identityOf, type Run, type SetHistory } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { type Claim, claimToPhrase } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { fitWordLimit } from "../wording/word-limit.ts";
import { createMissingValueExplainer } from "./missing-value-case.ts";
import { NodeReads } from "./node-reads.ts";
import { explainUnexpectedValues } from "./unexpected-values.ts";

/** Tracing a value takes time, and one bug can lose thousands. Further values are only counted. */
const MAX_EXPLAINED_VALUES = 100;

/** A read that begins sooner after the last add may lack a value that is still on its way. */
const MIN_SETTLING_TIME_NS: Nanoseconds = 1e9;

/** @param outcomes one for each element that a client added */
export function explainSet(
  run: Run,
  history: SetHistory,
  outcomes: readonly ElementOutcome[],
): readonly Finding[] {
  const reads = new NodeReads(run, history.reads);
  const lost = outcomes.filter(({ outcome }) => outcome === "lost");
  const stale = findStaleElements(outcomes, reads);

  const findings = [...explainMissingValues(run, reads, lost, stale)];
  if (outcomes.every(({ outcome }) => outcome === "never-read")) {
    findings.push(
      ...buildFindings(run, "nothing-to-check", "warning", [{ headline: phrase("nothing-to-check") }]),
    );
  }
  if (history.hasUnexpectedValues) {
    const missing = new Set([...lost, ...stale].map(({ timeline }) => identityOf(timeline.element)));
    findings.push(...explainUnexpectedValues(run, history, missing));
  }
  return findings;
}

/**
 * Finds the elements that some node lacks in the end, but that set-full calls stable. It asks only whether
 * the read that began last has an element, and chance decides which node answers that read.
 */
function findStaleElements(outcomes: readonly ElementOutcome[], reads: NodeReads): readonly ElementOutcome[] {
  let lastAddAt: Nanoseconds = 0;
  for (const { timeline } of outcomes) {
    lastAddAt = Math.max(lastAddAt, (timeline.add.completion ?? timeline.add.invocation).time);
  }
  return outcomes.filter(({ outcome, timeline }) => {
    if (outcome !== "stable") return false;
    const lastAbsentAt = timeline.lastAbsent?.invocation.time ?? 0;
    const wasAbsentAfterSettling = lastAbsentAt > lastAddAt + MIN_SETTLING_TIME_NS;
    return wasAbsentAfterSettling && reads.findLastReadsWithout(timeline).length > 0;
  });
}

function explainMissingValues(
  run: Run,
  reads: NodeReads,
  lost: readonly ElementOutcome[],
  stale: readonly ElementOutcome[],
): readonly Finding[] {
  if (lost.length === 0 && stale.length === 0) return [];
  const lostTimelines = lost.slice(0, MAX_EXPLAINED_VALUES).map(({ timeline }) => timeline);
  const staleTimelines = stale.slice(0, MAX_EXPLAINED_VALUES).map(({ timeline }) => timeline);
  const explain = createMissingValueExplainer(run, reads, [...lostTimelines, ...staleTimelines]);

  // Each case is a function, so that only those are explained that a report shows.
  const lostCases = lostTimelines.map((timeline) => () => explain(timeline));
  const staleCases = staleTimelines.map((timeline, index) => () => {
    const explained = explain(timeline);
    return index === 0 ? introduceStaleValues(explained, stale.length, lost.length > 0) : explained;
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

/** Adds to the first stale value why it is only a warning. After a lost value, the cause is not repeated. */
function introduceStaleValues(first: FindingCase, staleCount: number, hasLostValues: boolean): FindingCase {
  const note = phrase("advice-maelstrom-misses-stale-reads");
  if (!hasLostValues) return { ...first, because: fitWordLimit(first.because, note) };
  const headline: Claim = { kind: "more-values-missing", count: staleCount };
  return { ...first, headline: claimToPhrase(headline), because: [note], claims: [headline] };
}
