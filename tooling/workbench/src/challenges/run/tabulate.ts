/** Puts the verdicts of the selected challenges into a table, and derives the exit code from it. */
import {
  CHALLENGE_IDS,
  type Challenge,
  describeInterference,
  gradeRun,
  type LookUpMetrics,
  noOtherMetrics,
} from "@gossip-glomers/engine";
import type { RowResult } from "@gossip-glomers/report/terminal";
import { type ExitCode, exitCode } from "../../cli/exit-code.ts";
import { listUnassigned, type ProgramTable } from "../assign/assign-programs.ts";
import type { ChallengeResults } from "../challenge-result.ts";

/**
 * @param rows - the rows of one program
 * @param results - may have those of other programs too, because a requirement may compare two rows
 * @param lookUpStored - finds the passes of earlier commands; null for solutions, whose passes are not stored
 */
export function tabulateRows(
  rows: readonly Challenge[],
  results: ChallengeResults,
  lookUpStored: LookUpMetrics | null = null,
): readonly RowResult[] {
  const lookUpMetrics = createMetricsLookup(rows, results, lookUpStored);
  return rows.map((row) => tabulateRow(row, results, lookUpMetrics));
}

/** Adds the rows that a workspace does not solve, and puts all into the order of the challenges. */
export function addUnsolvedRows(results: readonly RowResult[], table: ProgramTable): readonly RowResult[] {
  const all = [...results];
  for (const [row, { unsolvedReason }] of listUnassigned(table)) {
    if (unsolvedReason !== undefined) all.push({ row, outcome: "not solved", reason: unsolvedReason });
  }
  return sortByRow(all);
}

export function sortByRow<Item extends { readonly row: Challenge }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => CHALLENGE_IDS.indexOf(a.row.id) - CHALLENGE_IDS.indexOf(b.row.id));
}

function tabulateRow(row: Challenge, results: ChallengeResults, lookUpMetrics: LookUpMetrics): RowResult {
  const result = results.get(row.id);
  if (result === undefined) return { row, outcome: "not run", reason: "interrupted before it started" };
  if (result.kind === "error") return { row, outcome: "failed", reason: result.error };
  if (result.kind === "interrupted") return { row, outcome: "not run", reason: "interrupted while running" };

  const { outcome, shortfalls, screenShortfalls, metrics, interference } = result.verdict;
  const measures = new Map(metrics);
  // A comparison with another row fails nothing, so the verdict has not waited for that row.
  const { comparisons, screenComparisons, unjudged } = gradeRun(row, true, measures, lookUpMetrics);
  const notes = [
    ...(interference === null ? [] : [describeInterference(interference)]),
    ...result.report.notes,
  ];
  return {
    row,
    outcome,
    judgement: { shortfalls, unjudged },
    measures,
    tookMs: result.tookMs,
    notes: [...comparisons, ...notes],
    screen: { shortfalls: screenShortfalls, notes: [...screenComparisons, ...notes] },
  };
}

/**
 * Supplies the run for a requirement such as "fewer messages than in 5b". A stored pass of other code comes
 * first, because one command runs the same code in both rows.
 */
function createMetricsLookup(
  rows: readonly Challenge[],
  results: ChallengeResults,
  lookUpStored: LookUpMetrics | null,
): LookUpMetrics {
  return (id) => {
    const stored = (lookUpStored ?? noOtherMetrics)(id);
    if (typeof stored !== "string" && !stored.isSameProgram) return stored;
    const result = results.get(id);
    if (result?.kind !== "decided") return stored;
    if (result.verdict.outcome !== "passed") return `part ${id} has not passed`;
    const isSameProgram = rows.some((row) => row.id === id);
    // A solution in the workspace is written for both rows at once, and has no earlier version to beat.
    if (isSameProgram && lookUpStored === null) return `same arguments as in part ${id}`;
    return { metrics: new Map(result.verdict.metrics), name: id, isSameProgram };
  };
}

/**
 * The worst result decides.
 *
 * @param lacksProgram - whether the program of some other row has not started, or was not chosen
 */
export function exitCodeForResults(results: readonly RowResult[], lacksProgram = false): ExitCode {
  const outcomes = new Set(results.map(({ outcome }) => outcome));
  if (outcomes.has("failed")) return exitCode.invalid;
  if (lacksProgram) return exitCode.badArguments;
  return outcomes.has("not judged") ? exitCode.unknown : exitCode.valid;
}
