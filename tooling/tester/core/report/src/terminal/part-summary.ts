/** The result of one part of the challenge table, and a summary of many. */
import type { Grade, Metrics, Part } from "@gossip-glomers/challenges";
import { pluralize } from "../format.ts";

/** These values appear in `--json`. */
type PartOutcome = "passed" | "failed" | "not judged" | "not run" | "not solved";

export type PartSummary = CompletedPart | IncompletePart;

export interface CompletedPart {
  readonly part: Part;
  readonly outcome: PartOutcome;
  readonly judgement: Pick<Grade, "shortfalls" | "unjudged">;
  readonly measures: Metrics;
  /** Wall-clock time from the start of the first process to the verdict. */
  readonly tookMs: number;
  readonly notes: readonly string[];
  /**
   * Terminal wording for the shortfalls and notes. `--json` and Markdown use the stable wording in the fields
   * above.
   */
  readonly screen: { readonly shortfalls: readonly string[]; readonly notes: readonly string[] };
}

/** A part that was skipped, interrupted, or crashed. */
interface IncompletePart {
  readonly part: Part;
  readonly outcome: PartOutcome;
  readonly reason: string;
}

/** The outcomes that are mentioned only if they occur, in the order of the summary. */
const OTHER_OUTCOMES: readonly (readonly [outcome: PartOutcome, label: string])[] = [
  ["failed", "failed"],
  ["not judged", "not judged"],
  ["not run", "not run"],
  ["not solved", "not solved yet"],
];

/**
 * `2 parts passed, 1 failed, 14 not solved yet.`
 *
 * @param noun - `--json` passes "row", because scripts depend on that wording
 */
export function renderResultsSummary(
  results: readonly PartSummary[],
  noun: "part" | "variant" | "row" = "part",
): string {
  const count = (outcome: PartOutcome): number =>
    results.filter((result) => result.outcome === outcome).length;
  const parts = [`${pluralize(count("passed"), noun)} passed`];
  for (const [outcome, label] of OTHER_OUTCOMES) {
    if (count(outcome) > 0) parts.push(`${count(outcome)} ${label}`);
  }
  return `${parts.join(", ")}.`;
}

/** Counts `+f` variants separately, so that the number of parts matches the official challenges. */
export function renderScreenSummary(results: readonly PartSummary[]): string {
  const official = results.filter(({ part }) => part.limit !== null);
  const variants = results.filter(({ part }) => part.limit === null);
  if (variants.length === 0) return renderResultsSummary(official);
  const ofVariants = `With faults added (+f), ${renderResultsSummary(variants, "variant")}`;
  return official.length === 0 ? ofVariants : `${renderResultsSummary(official)} ${ofVariants}`;
}
