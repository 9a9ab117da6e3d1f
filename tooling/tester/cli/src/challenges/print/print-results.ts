import {
  type PartSummary,
  renderResults,
  renderScreenSummary,
  wrapText,
} from "@gossip-glomers/report/terminal";
import type { Context } from "../../terminal/context.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { findDecided, type PartOutcome } from "./part-outcome.ts";
import { listNotes } from "./render-verdicts.ts";

export type Options = ChallengesOptions & { readonly seed: number };

/**
 * Prints the table of results. Passing parts have already printed their metrics, so they appear only with
 * `--verbose`.
 */
export function printResults(
  results: readonly PartSummary[],
  parts: readonly PartOutcome[],
  { verbose }: Options,
  { output, watch }: Context,
): void {
  const detailed = results.filter(({ outcome }) => verbose || outcome !== "passed");
  const notes = listNotes(results.filter((result) => !detailed.includes(result)));
  // Omit the summary for a single part in watch mode, whose result line is enough. Otherwise print it,
  // because scripts may look for it.
  const needsSummary = watch === undefined || results.length > 1;
  if (needsSummary || detailed.length > 0 || notes.length > 0) output.print("");
  if (detailed.length > 0) output.print(renderResults(detailed, output));
  for (const note of notes) output.print(wrapText(note, output.columns).join("\n"));
  // Print only the first code listing, because later parts usually run the same code.
  const [listing] = parts.flatMap((part) => findDecided(part)?.report.listing ?? []);
  if (listing !== undefined) output.print(`\n${listing}\n`);
  if (needsSummary) output.print(renderScreenSummary(results));
  const unjudged = parts.find(isUnjudgedDueToLoad);
  if (unjudged === undefined) return;
  const isSolution = unjudged.outcome.program.origin === "solutions";
  const hint = isSolution ? " Or use --virtual: virtual time does not depend on the load." : "";
  output.print(`Close other programs, and rerun the parts that were not judged.${hint}`);
}

function isUnjudgedDueToLoad(part: PartOutcome): boolean {
  const verdict = findDecided(part)?.verdict;
  return verdict?.outcome === "not judged" && verdict.environmentProblem?.cause === "load";
}

export function notePartialPass({ testArguments }: Options, { output }: Context): void {
  if (testArguments.length === 0) return;
  output.print(describePartialPass(testArguments));
}

export function describePartialPass(testArguments: readonly string[]): string {
  return `This is not a full pass. For that, rerun without ${testArguments.join(" ")}.`;
}
