/** Runs the seeds of a sweep, reports the failures as they occur, and shrinks the first one of each cause. */

import { resolve } from "node:path";
import type { Context } from "../cli/context.ts";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import { explainFailure } from "../explain/explain-failure.ts";
import { displayPath } from "../files.ts";
import { shrinkAndReport } from "../print/shrink-and-report.ts";
import type { Program } from "../program/program.ts";
import { offerVirtualTime } from "../program/virtual-time-advice.ts";
import { failureCause, nameFailure } from "../run/cause.ts";
import { throttleProgress } from "../run/progress.ts";
import { isExcused, warnOfRealModules } from "../run/real-modules.ts";
import { type StoredRun, storeRun } from "../run/run-and-store.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { isDead, measureService } from "../run/service.ts";
import { isPreemptible } from "../run/test.ts";
import { chooseBudget } from "../shrink/budget.ts";
import { getRun } from "../shrink/extract-script.ts";
import { describeFailure, writeFailureRecord } from "../shrink/failure-record.ts";
import { loadInvariants } from "../workload/load-invariants.ts";
import { resolveWorkload } from "../workload/resolve-workload.ts";
import { NetworkSurvival } from "./network-survival.ts";
import { reportSweep } from "./report-sweep.ts";
import { SweepResults } from "./results.ts";
import { runSeeds, type SeedCase } from "./run-seeds.ts";
import { noteIgnoredArguments } from "./shared-options.ts";
import { hasEndedEarly, measureLongestPause } from "./short-endings.ts";
import { Swarm, type SweepRange } from "./swarm.ts";
import {
  failureText,
  serviceText,
  shortEndingsText,
  stopText,
  sweepProgressLine,
  sweepSummary,
  warningText,
} from "./sweep-text.ts";

/** One of several equal parts of the seeds. `part` counts from 1. */
export interface Shard {
  readonly part: number;
  readonly parts: number;
}

export interface SweepOptions extends SweepRange {
  readonly recoverySeconds: number;
  readonly invariantsFile: string | null;
  /** The number of seeds, in all shards together. */
  readonly seeds: number;
  /** The first seed. */
  readonly from: number;
  readonly shard: Shard;
  /** The number of concurrent runs, or null for the default of the subject's kind. */
  readonly jobs: number | null;
  /** False if the user chose the recovery time, which every run then gets in full. */
  readonly allowsShortEndings: boolean;
  readonly maxFailures: number;
  /** The total time for shrinking, which is divided equally among the causes. Null selects the default. */
  readonly budgetSeconds: number | null;
  readonly store: string;
}

/**
 * Valid runs are not stored, because writing a run takes longer than simulating it.
 *
 * @returns the exit code of the worst run, or that of the interruption
 * @throws {OptionError} if the subject does not exist, or a forwarded option is invalid
 */
export async function runSweep(
  options: SweepOptions,
  load: Program["load"],
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const workload = await resolveWorkload(options.workload, directory);
  const code = {
    workload,
    invariants: await loadInvariants(options.invariantsFile, directory),
    subject: await load(),
  };
  const storage = { root: resolve(directory, options.store), version: context.version };
  const seeds = listSeeds(options);
  const results = new SweepResults(options.maxFailures);
  const { tally } = results;
  const start = performance.now();
  const showProgress = throttleProgress(output);
  const shouldStop = (): boolean => interruption.cause !== null || tally.failures >= options.maxFailures;
  const examplesByCause = new Map<string | null, StoredRun>();
  const print = (run: CompletedRun, folder: string): void => {
    const cause = failureCause(run.outcome, false);
    const name = cause === null ? null : nameFailure(cause, run.outcome);
    if (!examplesByCause.has(name)) examplesByCause.set(name, { ...run, folder });
    const caveat = warnOfRealModules(run);
    if (caveat !== null) output.print(caveat);
    output.print(failureText({ ...run, store: displayPath(folder, directory) }, output.colours));
  };

  const record = (run: CompletedRun): void => {
    const disposition = results.add(run);
    if (disposition === "discard") return;
    const folder = storeRun(run, storage);
    // An inconclusive run is stored too, but is not a failure.
    if (failureCause(run.outcome) !== null)
      writeFailureRecord(folder, { ...describeFailure(run), seed: run.seed });
    if (disposition === "print") print(run, folder);
  };
  const range: SweepRange = {
    ...options,
    isPreemptible: isPreemptible(code.subject),
    isTargeted: true,
    testArguments: [
      ...(options.invariantsFile === null ? [] : ["--invariants", options.invariantsFile]),
      ...options.testArguments,
    ],
  };
  const swarm = new Swarm(range, workload);
  swarm.assertOptionsTakeEffect();
  noteIgnoredArguments(swarm.draw(0), options.testArguments, context);
  const survival = new NetworkSurvival();
  const drawCase = (seed: number): SeedCase => ({
    // `survival` avoids network settings that stalled the cluster in earlier runs. Bypass it for brief
    // faults, because a cluster may survive brief faults even if long faults stall it.
    options: swarm.hasBriefFaults(seed)
      ? swarm.draw(seed)
      : survival.choose(seed, (attempt) => swarm.draw(seed, attempt)),
    secondOptions: swarm.hasOwnKeysRun(seed)
      ? survival.choose(seed, (attempt) => swarm.drawOwnKeys(seed, attempt))
      : null,
    seed,
  });

  const { jobs, allowsShortEndings } = options;
  const config = { code, signal: interruption.signal, jobs, allowsShortEndings, drawCase, shouldStop };
  let shortEndingCount = 0;
  const unreported = await runSeeds(seeds, config, ({ result, secondFailure }) => {
    if (interruption.cause !== null) return;
    const service = "outcome" in result ? measureService(result.outcome, workload) : result.service;
    if (service !== null) {
      // Exclude two kinds of run from the survival statistics. With `movingCut`, few operations succeed on
      // any network. With `briefFaults`, we learn nothing about surviving long faults.
      const { movingCut, briefFaults } = result.options;
      if (!movingCut && !briefFaults) survival.add(result.options, isDead(service));
      tally.addService(service);
    }
    const longestPause =
      "outcome" in result ? measureLongestPause(getRun(result.outcome).history) : result.longestPause;
    if (secondFailure === null && hasEndedEarly(result.options, longestPause)) shortEndingCount += 1;
    if (secondFailure !== null) record(secondFailure);
    else if ("outcome" in result) record(result);
    else results.addPassed(result, result.again);
    if (shouldStop()) return;
    showProgress(() => sweepProgressLine(tally, seeds.length, performance.now() - start));
  });

  for (const run of unreported) if (tally.failures < options.maxFailures) record(run);

  output.status(null);
  const unavailable = await results.settleUnavailableRuns((run) =>
    explainFailure(run, { signal: interruption.signal }),
  );
  if (unavailable !== null) {
    const { first, otherSeeds } = unavailable;
    const folder = storeRun(first, storage);
    if (failureCause(first.outcome, false) !== null)
      writeFailureRecord(folder, { ...describeFailure(first), seed: first.seed, unstoredSeeds: otherSeeds });
    print(first, folder);
  }
  output.print(sweepSummary(tally, performance.now() - start, output.colours));
  const service = serviceText(tally, survival.listDeadlySettings());
  if (service !== "") output.print(`\n${service}`);
  if (shortEndingCount > 0) output.print(`\n${shortEndingsText(shortEndingCount, options.recoverySeconds)}`);
  const seedsLeft = seeds.length - tally.runs;
  if (seedsLeft > 0 && interruption.cause === null) output.print(`\n${stopText(tally.failures, seedsLeft)}`);
  for (const warning of results.warnings.values()) output.print(`\n${warningText(warning)}`);

  const budget = chooseBudget(code.subject, options.budgetSeconds, results.firstFailures.size);
  for (const [cause, failure] of results.firstFailures) {
    if (interruption.cause !== null || budget.ms === 0) break;
    if (isExcused(failure)) continue;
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

function listSeeds({ from, seeds, shard }: SweepOptions): readonly number[] {
  const all = Array.from({ length: seeds }, (_, index) => from + index);
  return all.filter((_, index) => index % shard.parts === shard.part - 1);
}
