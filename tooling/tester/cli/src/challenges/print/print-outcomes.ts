import { OptionError } from "@gossip-glomers/engine";
import { renderOverviewLegend } from "@gossip-glomers/report/terminal";
import { toResultProgram } from "../../program/describe-program.ts";
import { findFallback } from "../../program/wrong-guess.ts";
import type { Context } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import type { ProgramTable } from "../assign/assign-programs.ts";
import { isSolutionTable } from "../assign/solutions.ts";
import type { ProgramOutcome } from "../run/run-programs.ts";
import { addUnsolvedParts, exitCodeForResults } from "../run/tabulate.ts";
import {
  adviseOnStartFailure,
  describeOutcome,
  findDecided,
  findPartResult,
  listPartOutcomes,
  type PartOutcome,
} from "./part-outcome.ts";
import { printForOwnPrograms } from "./print-own-programs.ts";
import { notePartialPass, type Options, printResults } from "./print-results.ts";
import { renderAgain } from "./render-conclusion.ts";

/** @throws {OptionError} if there is only one program, and it could not be built */
export async function printOutcomes(
  table: ProgramTable,
  outcomes: readonly ProgramOutcome[],
  options: Options,
  context: Context,
): Promise<ExitCode> {
  const [only] = outcomes;
  if (outcomes.length === 1 && only !== undefined && "error" in only) {
    throw new OptionError([only.error.message, ...adviseOnStartFailure(only, context)].join("\n"));
  }
  const parts = listPartOutcomes(outcomes);
  for (const part of parts) addTestResult(part, context);
  const print = isSolutionTable(table) ? printForSolutions : printForOwnPrograms;
  return print(table, parts, options, context);
}

/** Prints the table of metrics for the solutions. Failures were already reported as each part ended. */
function printForSolutions(
  table: ProgramTable,
  parts: readonly PartOutcome[],
  options: Options,
  context: Context,
): ExitCode {
  const results = addUnsolvedParts(
    parts.map(({ result }) => result),
    table,
  );
  printResults(results, parts, options, context);
  const ranParts = parts.map(({ part }) => part);
  if (!options.verbose) context.output.print(renderOverviewLegend(ranParts, context.output.columns));
  const code = context.interruption.cause?.code ?? exitCodeForResults(results);
  if (code === exitCode.valid) notePartialPass(options, context);
  if (!options.virtual) return code;
  // Passing runs in virtual time are not stored, so this line is the only record of the seed.
  context.output.print(renderAgain(options.seed, context));
  return code;
}

function addTestResult(part: PartOutcome, context: Context): void {
  const { program } = part.outcome;
  // If an auto-detected program fell back to real time, report the process that actually ran. The user never
  // asked for virtual time.
  const fallback = findDecided(part)?.hasPartMoved ? findFallback(program) : null;
  const { subject, origin } = fallback ?? program;
  context.results?.setProgram(toResultProgram(subject, origin));
  context.results?.add(() => describeOutcome(part, context), findPartResult(part)?.tookMs ?? 0);
}
