/** Puts the verdicts of the selected challenges into a table, and derives the exit code from it. */
import { isDeepStrictEqual } from "node:util";
import { type Doubt, gradeRun, type LookUpMetrics, noOtherMetrics } from "@gossip-glomers/engine";
import type { RowResult } from "@gossip-glomers/report/terminal";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import type { ChallengeResults } from "./challenge-result.ts";
import { isSolved, type Solution, type Unsolved } from "./solutions.ts";

/**
 * @param selected - all selected challenges, because some requirements compare one with another
 * @param lookUpStored - finds the passes of earlier commands; null for the solutions in the workspace
 */
export function tabulateRows(
  selected: readonly (Solution | Unsolved)[],
  results: ChallengeResults,
  lookUpStored: LookUpMetrics | null = null,
): readonly RowResult[] {
  const solutions = selected.filter(isSolved);
  return selected.map((entry) => {
    if (!isSolved(entry)) return entry;
    const lookUpMetrics = createMetricsLookup(entry, solutions, results, lookUpStored);
    return tabulateRow(entry, results, lookUpMetrics);
  });
}

function tabulateRow({ row }: Solution, results: ChallengeResults, lookUpMetrics: LookUpMetrics): RowResult {
  const result = results.get(row.id);
  if (result === undefined) return { row, outcome: "not run", reason: "interrupted before it started" };
  if (result.kind === "error") return { row, outcome: "failed", reason: result.error };
  if (result.kind === "interrupted") return { row, outcome: "not run", reason: "interrupted while running" };

  const { outcome, shortfalls, metrics, doubt } = result.verdict;
  const measures = new Map(metrics);
  // A comparison with another row fails nothing, so the verdict has not waited for that row.
  const { comparisons, unjudged } = gradeRun(row, true, measures, lookUpMetrics);
  const notes = [...comparisons, ...(doubt === null ? [] : [describeDoubt(doubt)]), ...result.report.notes];
  return { row, outcome, judgement: { shortfalls, unjudged }, measures, tookMs: result.tookMs, notes };
}

function describeDoubt({ kind, reason }: Doubt): string {
  return kind === "load" ? `the machine was too busy: ${reason}` : reason;
}

/**
 * Supplies the run for a requirement such as "fewer messages than in 5b". A stored pass of other code comes
 * first, because one command runs the same code in both rows.
 */
function createMetricsLookup(
  solution: Solution,
  solutions: readonly Solution[],
  results: ChallengeResults,
  lookUpStored: LookUpMetrics | null,
): LookUpMetrics {
  return (id) => {
    const stored = (lookUpStored ?? noOtherMetrics)(id);
    if (typeof stored !== "string" && !stored.isSameProgram) return stored;
    const result = results.get(id);
    if (result?.kind !== "decided") return stored;
    if (result.verdict.outcome !== "passed") return `row ${id} has not passed`;
    const other = solutions.find(({ row }) => row.id === id);
    const isSameProgram = other?.file === solution.file && isDeepStrictEqual(other.args, solution.args);
    // A solution in the workspace is written for both rows at once, and has no earlier version to beat.
    if (isSameProgram && lookUpStored === null) return `same arguments as in row ${id}`;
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
