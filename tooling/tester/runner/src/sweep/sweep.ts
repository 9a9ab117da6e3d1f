/** Draws and runs the seeds of a sweep, and stores the runs that are not valid. */

import type { TestOptions } from "@gossip-glomers/engine";
import type { ResolvedSubject } from "@gossip-glomers/programs/resolved-subject";
import { explainFailure } from "../explain/explain-failure.ts";
import { isDead, measureAvailability } from "../run/availability.ts";
import { findFailureCause } from "../run/cause.ts";
import { type StoreConfig, type StoredRun, storeRun } from "../run/run-and-store.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { isPreemptible, type TestCode } from "../run/test.ts";
import { getRun } from "../shrink/extract-script.ts";
import { describeFailure, writeFailureRecord } from "../shrink/failure-record.ts";
import { NetworkSurvival, type SettingRecord } from "./network-survival.ts";
import { SweepResults } from "./results.ts";
import { isFullRun, runSeeds, type SeedCase, type SeedResult } from "./run-seeds.ts";
import { hasEndedEarly, measureLongestPause } from "./short-endings.ts";
import { Swarm } from "./swarm.ts";
import type { SweepRange } from "./sweep-range.ts";
import type { Tally } from "./tally.ts";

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

interface SweepListener {
  /** Receives the options of one seed, once the forwarded options have proved valid. */
  onStart(example: TestOptions): void;
  onProgress(tally: Tally, seedCount: number): void;
  /** Receives each stored run that the user should see. */
  onReport(run: StoredRun): void;
  /** An unavailable run may still be explained and reported afterwards. */
  onSeedsEnded(): void;
}

interface CompletedSweep {
  readonly results: SweepResults;
  readonly deadlySettings: readonly SettingRecord[];
  readonly shortEndingCount: number;
  readonly seedsLeft: number;
}

/**
 * Runs the seeds until they are used up, or until `maxFailures` have failed. Does not store valid runs,
 * because writing a run takes longer than simulating it.
 *
 * @throws {OptionError} if a forwarded option is invalid
 */
export async function runSweep(
  options: SweepOptions,
  code: TestCode & { readonly subject: ResolvedSubject },
  storage: StoreConfig,
  signal: AbortSignal,
  listener: SweepListener,
): Promise<CompletedSweep> {
  const seeds = listSeeds(options);
  const results = new SweepResults(options.maxFailures);
  const { tally } = results;
  const shouldStop = (): boolean => signal.aborted || tally.failures >= options.maxFailures;

  const swarm = createSwarm(options, code);
  listener.onStart(swarm.draw(0));
  const survival = new NetworkSurvival();
  let shortEndingCount = 0;

  function record(run: CompletedRun): void {
    const disposition = results.add(run);
    if (disposition === "discard") return;
    const folder = storeRun(run, storage);
    // An inconclusive run is stored too, but gets no failure record.
    if (findFailureCause(run.outcome) !== null)
      writeFailureRecord(folder, { ...describeFailure(run), seed: run.seed });
    if (disposition === "print") listener.onReport({ ...run, folder });
  }

  function onResult({ result, secondFailure }: SeedResult): void {
    if (signal.aborted) return;
    const availability = isFullRun(result)
      ? measureAvailability(result.outcome, code.workload)
      : result.availability;
    if (availability !== null) {
      // Exclude two kinds of run from the survival statistics. With `movingCut`, few operations succeed on
      // any network. With `briefFaults`, we learn nothing about surviving long faults.
      const { movingCut, briefFaults } = result.options;
      if (!movingCut && !briefFaults) survival.add(result.options, isDead(availability));
      tally.addAvailability(availability);
    }
    if (secondFailure === null && wasRecoveryCut(result)) shortEndingCount += 1;

    if (secondFailure !== null) record(secondFailure);
    else if (isFullRun(result)) record(result);
    else results.addPassed(result, result.again);
    if (!shouldStop()) listener.onProgress(tally, seeds.length);
  }

  const { jobs, allowsShortEndings } = options;
  const drawCase = (seed: number): SeedCase => drawSeedCase(seed, swarm, survival);
  const unreported = await runSeeds(
    seeds,
    { code, signal, jobs, allowsShortEndings, drawCase, shouldStop },
    onResult,
  );
  for (const run of unreported) {
    if (tally.failures < options.maxFailures) record(run);
  }
  listener.onSeedsEnded();

  const unavailable = await results.settleUnavailableRuns((run) => explainFailure(run, { signal }));
  if (unavailable !== null)
    listener.onReport(storeUnavailableRun(unavailable.first, unavailable.otherSeeds, storage));
  const deadlySettings = survival.listDeadlySettings();
  return { results, deadlySettings, shortEndingCount, seedsLeft: seeds.length - tally.runs };
}

/** @throws {OptionError} if a forwarded option is invalid, or can affect no run */
function createSwarm(options: SweepOptions, { subject, workload }: TestCode): Swarm {
  const invariantsArgs = options.invariantsFile === null ? [] : ["--invariants", options.invariantsFile];
  const range: SweepRange = {
    ...options,
    isPreemptible: isPreemptible(subject),
    isTargeted: true,
    testArguments: [...invariantsArgs, ...options.testArguments],
  };
  const swarm = new Swarm(range, workload);
  swarm.assertOptionsTakeEffect();
  return swarm;
}

/** Draws a seed's options. `survival` redraws network settings that stalled the cluster in earlier runs. */
function drawSeedCase(seed: number, swarm: Swarm, survival: NetworkSurvival): SeedCase {
  // Bypass `survival` for brief faults, because a cluster may survive brief faults even if long faults stall it.
  const options = swarm.hasBriefFaults(seed)
    ? swarm.draw(seed)
    : survival.choose(seed, (attempt) => swarm.draw(seed, attempt));
  const secondOptions = swarm.hasOwnKeysRun(seed)
    ? survival.choose(seed, (attempt) => swarm.drawOwnKeys(seed, attempt))
    : null;
  return { options, secondOptions, seed };
}

function wasRecoveryCut(result: SeedResult["result"]): boolean {
  const longestPause = isFullRun(result)
    ? measureLongestPause(getRun(result.outcome).history)
    : result.longestPause;
  return hasEndedEarly(result.options, longestPause);
}

/** Stores one unavailable run as an example, and records the seeds of the others with it. */
function storeUnavailableRun(
  run: CompletedRun,
  unstoredSeeds: readonly number[],
  storage: StoreConfig,
): StoredRun {
  const folder = storeRun(run, storage);
  if (findFailureCause(run.outcome, { mayBeUnavailable: false }) !== null)
    writeFailureRecord(folder, { ...describeFailure(run), seed: run.seed, unstoredSeeds });
  return { ...run, folder };
}

function listSeeds({ from, seeds, shard }: SweepOptions): readonly number[] {
  const all = Array.from({ length: seeds }, (_, index) => from + index);
  return all.filter((_, index) => index % shard.parts === shard.part - 1);
}
