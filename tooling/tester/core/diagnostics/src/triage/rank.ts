import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { BASIC_PROBLEMS, getTraits } from "../finding/traits.ts";

/** These rank after the `BASIC_PROBLEMS` and before the anomalies, from most to least informative. */
export const FAILURE_KINDS: readonly FindingKind[] = [
  "unexpected-exception",
  "never-ok",
  "unavailable",
  "rejected-type",
];

export const ANOMALY_RANK: number = BASIC_PROBLEMS.length + FAILURE_KINDS.length;

/** A finding with a lower rank comes first. */
export function rank(finding: Finding): number {
  const { question } = getTraits(finding);
  if (question !== null) return BASIC_PROBLEMS.indexOf(question);
  const index = FAILURE_KINDS.indexOf(finding.kind);
  return index < 0 ? ANOMALY_RANK : BASIC_PROBLEMS.length + index;
}

/** Sorts by rank, then by time. Anomalies keep their checkers' order. */
export function compareByRank(a: Finding, b: Finding): number {
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  return rank(a) === ANOMALY_RANK ? 0 : (a.at ?? 0) - (b.at ?? 0);
}

/** Whether an anomaly reports a wrong answer, as opposed to something missing or late. */
export function violatesSafety(anomaly: Finding): boolean {
  const { absence, mayBeDueToLoad } = getTraits(anomaly);
  return absence === null && !mayBeDueToLoad;
}

export function moveToEnd(
  findings: readonly Finding[],
  shouldMove: (finding: Finding) => boolean,
): readonly Finding[] {
  // The predicate can be slow, and a single finding has no order to change.
  if (findings.length < 2) return findings;
  const moved = findings.filter(shouldMove);
  return [...findings.filter((finding) => !moved.includes(finding)), ...moved];
}
