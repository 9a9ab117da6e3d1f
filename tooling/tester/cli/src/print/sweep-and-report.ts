/** Runs a sweep, reports the failures as they occur, and shrinks the first one of each cause. */

import { resolve } from "node:path";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { Program } from "@gossip-glomers/programs/program";
import { findFailureCause, nameFailure } from "@gossip-glomers/runner/run/cause";
import { describeRealModulesCaveat, isVerdictWithheld } from "@gossip-glomers/runner/run/real-modules";
import type { StoredRun } from "@gossip-glomers/runner/run/run-and-store";
import { chooseBudget } from "@gossip-glomers/runner/shrink/budget";
import { getRun } from "@gossip-glomers/runner/shrink/extract-script";
import { runSweep, type SweepOptions } from "@gossip-glomers/runner/sweep/sweep";
import { loadInvariants } from "@gossip-glomers/runner/workload/load-invariants";
import { resolveWorkload } from "@gossip-glomers/runner/workload/resolve-workload";
import { offerVirtualTime } from "../program/virtual-time-advice.ts";
import { reportSweep } from "../result/report-sweep.ts";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { noteIgnoredArguments } from "../terminal/sweep-options.ts";
import { throttleProgress } from "./progress.ts";
import { shrinkAndReport } from "./shrink-and-report.ts";
import {
  describeAvailability,
  describeEarlyStop,
  describeShortEndings,
  formatFailure,
  formatSweepProgress,
  formatSweepSummary,
  formatWarning,
} from "./sweep-text.ts";

/**
 * @returns the exit code of the worst run, or that of the interruption
 * @throws {OptionError} if the subject does not exist, or a forwarded option is invalid
 */
export async function sweepAndReport(
  options: SweepOptions,
  load: Program["load"],
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const code = {
    workload: await resolveWorkload(options.workload, directory),
    invariants: await loadInvariants(options.invariantsFile, directory),
    subject: await load(),
  };
  const storage = { root: resolve(directory, options.store), version: context.version };
  const start = performance.now();
  const showProgress = throttleProgress(output);
  const examplesByCause = new Map<string | null, StoredRun>();
  const printFailure = (run: StoredRun): void => {
    const cause = findFailureCause(run.outcome, { mayBeUnavailable: false });
    const name = cause === null ? null : nameFailure(cause, run.outcome);
    if (!examplesByCause.has(name)) examplesByCause.set(name, run);
    const caveat = describeRealModulesCaveat(run);
    if (caveat !== null) output.print(caveat);
    output.print(formatFailure({ ...run, store: displayPath(run.folder, directory) }, output.colours));
  };

  const sweep = await runSweep(options, code, storage, interruption.signal, {
    onStart: (example) => noteIgnoredArguments(example, options.testArguments, context),
    onProgress: (tally, seedCount) =>
      showProgress(() => formatSweepProgress(tally, seedCount, performance.now() - start)),
    onReport: printFailure,
    onSeedsEnded: () => output.status(null),
  });
  const { results, deadlySettings, shortEndingCount, seedsLeft } = sweep;
  const { tally } = results;
  output.print(formatSweepSummary(tally, performance.now() - start, output.colours));
  const availability = describeAvailability(tally, deadlySettings);
  if (availability !== "") output.print(`\n${availability}`);
  if (shortEndingCount > 0)
    output.print(`\n${describeShortEndings(shortEndingCount, options.recoverySeconds)}`);
  if (seedsLeft > 0 && interruption.cause === null)
    output.print(`\n${describeEarlyStop(tally.failures, seedsLeft)}`);
  for (const warning of results.warnings.values()) output.print(`\n${formatWarning(warning)}`);

  const budget = chooseBudget(code.subject, options.budgetSeconds, results.firstFailures.size);
  for (const [cause, failure] of results.firstFailures) {
    if (interruption.cause !== null || budget.ms === 0) break;
    if (isVerdictWithheld(failure)) continue;
    // A run that crashed in its setup has nothing to shrink.
    if (failure.outcome.kind === "crashed" && getRun(failure.outcome).history.length === 0) continue;
    output.print("");
    examplesByCause.set(cause, await shrinkAndReport(failure, budget, storage.root, context));
  }
  reportSweep(options.workload, examplesByCause, results, context);
  const offer = tally.failures > 0 ? await offerVirtualTime(options.subject, context) : null;
  if (offer !== null) output.print(`\n${offer}`);
  return interruption.cause?.code ?? exitCode[tally.worstStatus];
}
