/** Runs the solutions in a workspace, or those that come with glomers. */
import { resolve } from "node:path";
import { CHALLENGES, withoutVirtualTargets } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import { displayPath, findNearestExisting, prepareStore } from "../files.ts";
import { printChoice, toResultProgram } from "../program/describe-program.ts";
import { createLocationResolver } from "../result/locate.ts";
import { describeBypassedProgram } from "./bypassed-program.ts";
import type { ChallengesOptions } from "./command-options.ts";
import { renderAgain } from "./conclude.ts";
import { describeChallenge } from "./describe-challenge.ts";
import { notePartialPass, printResults } from "./print-results.ts";
import { runSolutions } from "./run-solutions.ts";
import { describeSolutions, findSolutions, isSolved } from "./solutions.ts";
import { exitCodeForResults, tabulateRows } from "./tabulate.ts";

export async function runWorkspace(options: ChallengesOptions, context: Context): Promise<ExitCode> {
  const { output, directory, interruption } = context;
  const kind = options.virtual ? "module" : "bin";
  const named = CHALLENGES.filter(({ id }) => options.ids.includes(id));
  const rows = options.virtual ? named : named.map(withoutVirtualTargets);
  const selected = await findSolutions(rows, kind, options.isExplicit, context);
  const solutions = selected.filter(isSolved);
  // In virtual time, only a failure creates the store. Check that this will be possible.
  const store = resolve(directory, options.store);
  prepareStore(options.virtual ? findNearestExisting(store) : store, options.store);
  output.print(describeSolutions(context));

  const seed = options.seed ?? context.drawSeed();
  const attempts = await runSolutions(solutions, { ...options, kind, seed }, context);
  const results = tabulateRows(selected, attempts);
  const resolveLocation = createLocationResolver(".", directory);
  for (const result of results) {
    const solution = solutions.find(({ row }) => row.id === result.row.id);
    if (solution === undefined) continue;
    const attempt = attempts.get(result.row.id);
    const file = displayPath(solution.file, directory);
    context.results?.setProgram(toResultProgram({ kind, file, args: solution.args }, "solutions"));
    context.results?.add(() => describeChallenge(result, attempt, resolveLocation), attempt?.tookMs ?? 0);
  }

  printResults(results, attempts.values(), false, context);
  const code = interruption.cause?.code ?? exitCodeForResults(results);
  if (code === exitCode.valid) notePartialPass(options, context);
  // Passing runs in virtual time are not stored, so this line is the only record of the seed.
  if (options.virtual) output.print(renderAgain(seed, context));
  const bypassed = options.virtual && !options.solutions ? describeBypassedProgram(rows, context) : null;
  if (bypassed !== null) printChoice(bypassed, context);
  return code;
}
