/**
 * Runs the seeds of a sweep concurrently. In real time, each run is a cluster of processes. In virtual time,
 * a worker thread *screens* each run: it judges the run itself, and sends this thread only a summary if the
 * run passes.
 */
import { availableParallelism } from "node:os";
import { buildTestCommand, getStatus, type TestOptions } from "@gossip-glomers/engine";
import type { ResolvedModule } from "@gossip-glomers/host/runtime";
import type { ResolvedSubject } from "@gossip-glomers/programs/resolved-subject";
import { SpooledLogs } from "@gossip-glomers/trace/store";
import { getCliName } from "../cli-name.ts";
import { explainFailure } from "../explain/explain-failure.ts";
import { findSweepFailureCause } from "../run/cause.ts";
import { forEachConcurrently, mapConcurrentlyInOrder } from "../run/concurrency-limit.ts";
import { screenInWorker } from "../run/run-on-worker.ts";
import { type CompletedRun, hasCostlyLines, loadFallbackIfNeeded, runForVerdict } from "../run/run-test.ts";
import { type Test, type TestCase, type TestCode, withSubjectDefaults } from "../run/test.ts";
import type { PassedRun } from "../run/worker-jobs.ts";
import { delayOptimization } from "./delay-optimization.ts";
import { isMerelyUnavailable } from "./results.ts";
import { type Ending, ShortEndings } from "./short-endings.ts";

/** Several real-time runs can share a processor, because their nodes are mostly idle. */
const PROCESS_RUNS_PER_PROCESSOR = 6;

/**
 * In virtual time, seeds run in batches that double in size. Small early batches let the sweep learn quickly
 * which settings to avoid, and large ones keep all cores busy.
 */
const FIRST_BATCH_SIZE = 12;
const MAX_BATCH_SIZE = 384;

export interface SeedCase extends TestCase {
  /**
   * Options for a second run with the same seed. We skip the second run if the first fails. We always do the
   * first run, because the sweep uses its result to choose options for later seeds.
   */
  readonly secondOptions: TestOptions | null;
}

export interface SeedsConfig {
  readonly code: TestCode & { readonly subject: ResolvedSubject };
  readonly signal: AbortSignal;
  /** The number of concurrent runs, or null for the default. */
  readonly jobs: number | null;
  /** Whether runs in virtual time may be screened with a short ending. */
  readonly allowsShortEndings: boolean;
  /** May depend on the results so far. */
  drawCase(seed: number): SeedCase;
  shouldStop(): boolean;
}

/** A whole run, or only the summary of a run that passed its screening. */
type RunResult = CompletedRun | (PassedRun & TestCase & { readonly again: string });

export function isFullRun(result: RunResult): result is CompletedRun {
  return "outcome" in result;
}

export interface SeedResult {
  readonly result: RunResult;
  /** The seed's second run (see `secondOptions`). Null unless that run failed. */
  readonly secondFailure: CompletedRun | null;
}

interface PlannedSeed extends SeedCase {
  readonly triesShortEnding: boolean;
}

interface ScreenedSeed extends SeedResult {
  readonly ending: Ending;
}

/**
 * Runs the seeds concurrently. In virtual time, the results and their order are the same for any `jobs`
 * value.
 *
 * @returns the failures that had their verdict, but that `onResult` did not get because of an interruption
 */
export async function runSeeds(
  seeds: readonly number[],
  config: SeedsConfig,
  onResult: (result: SeedResult) => void,
): Promise<readonly CompletedRun[]> {
  const { subject } = config.code;
  if (subject.kind === "module") return runInVirtualTime(subject, seeds, config, onResult);
  await runInRealTime(seeds, config, onResult);
  return [];
}

function runInRealTime(
  seeds: readonly number[],
  { code, signal, jobs, drawCase, shouldStop }: SeedsConfig,
  onResult: (result: SeedResult) => void,
): Promise<void> {
  const concurrency = jobs ?? PROCESS_RUNS_PER_PROCESSOR * availableParallelism();
  const run = (testCase: TestCase) => runForVerdict({ ...code, ...testCase }, { signal });
  return forEachConcurrently(seeds, concurrency, shouldStop, async (seed) => {
    onResult(await runSeed(drawCase(seed), signal, run));
  });
}

async function runInVirtualTime(
  subject: ResolvedModule,
  seeds: readonly number[],
  { code, signal, jobs, allowsShortEndings, drawCase, shouldStop }: SeedsConfig,
  onResult: (result: SeedResult) => void,
): Promise<readonly CompletedRun[]> {
  if (subject.pool.program.language === "javascript") delayOptimization();
  const endings = new ShortEndings(code.workload);
  /** The failures that `onResult` has not received yet, by seed. A failure waits for its rerun and for earlier seeds. */
  const unreported = new Map<number, CompletedRun>();
  const onFailure = (run: CompletedRun): void => void unreported.set(run.seed, run);

  function planSeed(seed: number): PlannedSeed {
    const seedCase = drawCase(seed);
    return { ...seedCase, triesShortEnding: allowsShortEndings && endings.shouldTry(seedCase) };
  }
  function screen(planned: PlannedSeed, cancellation: AbortSignal): Promise<ScreenedSeed> {
    return screenSeed(planned, signal, ({ options, seed }) =>
      screenRun({ ...code, subject, options, seed }, AbortSignal.any([signal, cancellation]), onFailure),
    );
  }
  function record(screened: ScreenedSeed): void {
    const hasPassed = !isFullRun(screened.result);
    endings.add(screened.ending, hasPassed);
    unreported.delete(screened.result.seed);
    onResult(screened);
  }

  // Choose the options for a whole batch up front, so that they do not depend on which runs finish first.
  let start = 0;
  while (start < seeds.length && !shouldStop()) {
    const batchSize = Math.min(Math.max(start, FIRST_BATCH_SIZE), MAX_BATCH_SIZE);
    const batch = seeds.slice(start, start + batchSize).map(planSeed);
    await mapConcurrentlyInOrder(batch, jobs ?? availableParallelism(), shouldStop, screen, record);
    start += batchSize;
  }
  return signal.aborted ? [...unreported.values()].sort((a, b) => a.seed - b.seed) : [];
}

/**
 * Screens one run on a worker. If the run may be reported, reruns it to collect its source lines.
 *
 * @param onFailure - receives a failed run as soon as its verdict is final, before its source lines are collected
 */
async function screenRun(
  given: Test & { readonly subject: ResolvedModule },
  signal: AbortSignal,
  onFailure: (run: CompletedRun) => void,
): Promise<RunResult> {
  const { subject, options, seed } = given;
  const omitsSourceLines = hasCostlyLines(subject);
  const again = buildTestCommand(options, seed, getCliName());
  const test = withSubjectDefaults(given);
  const longLogs = new SpooledLogs();
  const writeLogFile = longLogs.append.bind(longLogs);
  const result = await screenInWorker(subject, { ...test, again, omitsSourceLines, signal, writeLogFile });
  if (!("outcome" in result)) {
    longLogs.discard();
    return { options, seed, ...result, again };
  }
  const fallback = await loadFallbackIfNeeded(subject, result.outcome);
  if (fallback !== null) {
    longLogs.discard();
    return screenRun({ ...given, subject: fallback }, signal, onFailure);
  }

  const run = { ...test, ...result, again, longLogs, omitsSourceLines };
  const isNotable = findSweepFailureCause(run.outcome) !== null || getStatus(run.outcome) === "unknown";
  // A run with a short ending is never reported, because `screenSeed` repeats it in full.
  if (!isNotable || options.hasShortEnding === true) return run;
  function onVerdict(judged: CompletedRun): void {
    if (!signal.aborted && asFailure(judged) !== null) onFailure(judged);
  }
  const explanation = await explainFailure(run, { signal, onVerdict });
  return explanation.run;
}

/** Like `runSeed`, but tries each run with a short ending first, if the plan says so. */
async function screenSeed(
  planned: PlannedSeed,
  signal: AbortSignal,
  run: (testCase: TestCase) => Promise<RunResult>,
): Promise<ScreenedSeed> {
  if (!planned.triesShortEnding) return { ...(await runSeed(planned, signal, run)), ending: "full" };
  let ending: Ending = "short";
  const result = await runSeed(planned, signal, async ({ options, seed }) => {
    const short = await run({ options: { ...options, hasShortEnding: true }, seed });
    if (isFullRun(short)) short.longLogs?.discard();
    const hasNothingToReport = isFullRun(short)
      ? isMerelyUnavailable(short.outcome)
      : short.warnings.size === 0;
    if (hasNothingToReport) return short;
    ending = "repeated";
    return run({ options, seed });
  });
  return { ...result, ending };
}

/** Makes a seed's first run, and then its second run if it has one. */
async function runSeed(
  { options, secondOptions, seed }: SeedCase,
  signal: AbortSignal,
  run: (testCase: TestCase) => Promise<RunResult>,
): Promise<SeedResult> {
  const result = await run({ options, seed });
  if (secondOptions === null || signal.aborted || asFailure(result) !== null)
    return { result, secondFailure: null };
  return { result, secondFailure: asFailure(await run({ options: secondOptions, seed })) };
}

function asFailure(result: RunResult): CompletedRun | null {
  return isFullRun(result) && findSweepFailureCause(result.outcome) !== null ? result : null;
}
