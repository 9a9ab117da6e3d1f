/** Prints the table of results, for the solutions and for the user's programs. */
import { type RowResult, renderResults, renderResultsSummary } from "@gossip-glomers/report/terminal";
import type { Context } from "../cli/context.ts";
import type { ChallengeResult } from "./challenge-result.ts";
import type { ChallengesOptions } from "./command-options.ts";

export function printResults(
  results: readonly RowResult[],
  attempts: Iterable<ChallengeResult>,
  isOwnProgram: boolean,
  { output }: Context,
): void {
  output.print(`\n${renderResults(results, output)}`);
  output.print(renderResultsSummary(results));
  if ([...attempts].some(isExcusedByLoad)) {
    const hint = isOwnProgram ? "" : " Or use --virtual: virtual time does not depend on the load.";
    output.print(`Close other programs, and run the rows again that were not judged.${hint}`);
  }
}

function isExcusedByLoad(attempt: ChallengeResult): boolean {
  if (attempt.kind !== "decided") return false;
  return attempt.verdict.outcome === "not judged" && attempt.verdict.doubt?.kind === "load";
}

export function notePartialPass({ testArguments }: ChallengesOptions, { output }: Context): void {
  if (testArguments.length === 0) return;
  output.print(`This is not a full pass: that needs a run without ${testArguments.join(" ")}.`);
}
