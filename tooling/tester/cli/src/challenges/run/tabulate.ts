/**
 * Summarises the verdicts of the selected parts for the table of results, and derives the exit code from
 * them.
 */
import {
  describeEnvironmentProblem,
  gradeRun,
  type LookUpMetrics,
  noOtherMetrics,
  PART_IDS,
  type Part,
} from "@gossip-glomers/challenges";
import type { PartSummary } from "@gossip-glomers/report/terminal";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import { listUnassigned, type ProgramTable } from "../assign/assign-programs.ts";
import type { PartResults } from "../part-result.ts";

/**
 * @param parts - the parts of one program
 * @param results - may include other programs' results, because a requirement may compare two parts
 * @param lookUpStored - finds passes stored by earlier commands. Null for solutions, because their passes are
 * not stored.
 */
export function tabulateParts(
  parts: readonly Part[],
  results: PartResults,
  lookUpStored: LookUpMetrics | null = null,
): readonly PartSummary[] {
  const lookUpMetrics = createMetricsLookup(parts, results, lookUpStored);
  return parts.map((part) => tabulatePart(part, results, lookUpMetrics));
}

/** Adds the workspace's unsolved parts to the results, and sorts them in challenge order. */
export function addUnsolvedParts(
  results: readonly PartSummary[],
  table: ProgramTable,
): readonly PartSummary[] {
  const all = [...results];
  for (const [part, { unsolvedReason }] of listUnassigned(table)) {
    if (unsolvedReason !== undefined) all.push({ part, outcome: "not solved", reason: unsolvedReason });
  }
  return sortByPart(all);
}

export function sortByPart<Item extends { readonly part: Part }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => PART_IDS.indexOf(a.part.id) - PART_IDS.indexOf(b.part.id));
}

function tabulatePart(part: Part, results: PartResults, lookUpMetrics: LookUpMetrics): PartSummary {
  const result = results.get(part.id);
  if (result === undefined) return { part, outcome: "not run", reason: "interrupted before it started" };
  if (result.kind === "error") return { part, outcome: "failed", reason: result.error };
  if (result.kind === "interrupted") return { part, outcome: "not run", reason: "interrupted while running" };

  const { outcome, shortfalls, screenShortfalls, metrics, environmentProblem } = result.verdict;
  const measures = new Map(metrics);
  // Compare this part with the others. The verdict was decided without these comparisons, because they cannot
  // fail a part.
  const { comparisons, screenComparisons, unjudged } = gradeRun(part, true, measures, lookUpMetrics);
  const notes = [
    ...(environmentProblem === null ? [] : [describeEnvironmentProblem(environmentProblem)]),
    ...result.report.notes,
  ];
  return {
    part,
    outcome,
    judgement: { shortfalls, unjudged },
    measures,
    tookMs: result.tookMs,
    notes: [...comparisons, ...notes],
    screen: { shortfalls: screenShortfalls, notes: [...screenComparisons, ...notes] },
  };
}

/**
 * Finds the baseline for a requirement such as "fewer messages than in 5b". If different code passed 5b
 * earlier, we prefer that stored result. The current command runs the same code for both parts, so using its
 * results would compare the code with itself.
 */
function createMetricsLookup(
  parts: readonly Part[],
  results: PartResults,
  lookUpStored: LookUpMetrics | null,
): LookUpMetrics {
  return (id) => {
    const stored = (lookUpStored ?? noOtherMetrics)(id);
    if (typeof stored !== "string" && !stored.isSameProgram) return stored;
    const result = results.get(id);
    if (result?.kind !== "decided") return stored;
    if (result.verdict.outcome !== "passed") return `part ${id} has not passed`;
    const isSameProgram = parts.some((part) => part.id === id);
    // Skip the comparison if one workspace solution solves both parts. Solutions have no stored passes, so
    // there is no earlier version to compare with.
    if (isSameProgram && lookUpStored === null) return `same arguments as in part ${id}`;
    return { metrics: new Map(result.verdict.metrics), name: id, isSameProgram };
  };
}

/**
 * Returns the exit code for the worst result.
 *
 * @param lacksProgram - whether some part has no result, because its program did not start or was not chosen
 */
export function exitCodeForResults(results: readonly PartSummary[], lacksProgram = false): ExitCode {
  const outcomes = new Set(results.map(({ outcome }) => outcome));
  if (outcomes.has("failed")) return exitCode.invalid;
  if (lacksProgram) return exitCode.badArguments;
  return outcomes.has("not judged") ? exitCode.unknown : exitCode.valid;
}
