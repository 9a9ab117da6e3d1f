/** Runs the seeds of a sweep, with as many at a time as suits the kind of subject. */
import { availableParallelism } from "node:os";
import { buildTestCommand, getStatus, type TestOptions } from "@gossip-glomers/engine";
import type { ResolvedModule } from "@gossip-glomers/host/runtime";
import type { ResolvedSubject } from "@gossip-glomers/programs/resolved-subject";
import { SpooledLogs } from "@gossip-glomers/trace/store";
import { getCliName } from "../cli-name.ts";
import { explainFailure } from "../explain/explain-failure.ts";
import { sweepFailureCause } from "../run/cause.ts";
import { forEachConcurrently, mapConcurrentlyInOrder } from "../run/concurrency-limit.ts";
import { screenInWorker } from "../run/run-on-worker.ts";
import { type CompletedRun, hasCostlyLines, loadFallbackIfNeeded, runForVerdict } from "../run/run-test.ts";
import { type TestCase, type TestCode, withSubjectDefaults } from "../run/test.ts";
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

type RunResult = CompletedRun | (PassedRun & TestCase & { readonly again: string });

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
  { code, signal, jobs, allowsShortEndings, drawCase, shouldStop }: SeedsConfig,
  onResult: (result: SeedResult) => void,
): Promise<readonly CompletedRun[]> {
  const { subject } = code;
  if (subject.kind === "bin") {
    const concurrency = jobs ?? PROCESS_RUNS_PER_PROCESSOR * availableParallelism();
    await forEachConcurrently(seeds, concurrency, shouldStop, async (seed) => {
      onResult(
        await runSeed(drawCase(seed), signal, (testCase) =>
          runForVerdict({ ...code, ...testCase }, { signal }),
        ),
      );
    });
    return [];
  }
  if (subject.pool.program.language === "javascript") delayOptimization();

  /** By seed. A failure stays here during its rerun, and until the earlier seeds have ended. */
  const unreported = new Map<number, CompletedRun>();

  async function screenAs(
    program: ResolvedModule,
    { options, seed }: TestCase,
    cancellation: AbortSignal,
  ): Promise<RunResult> {
    const omitsSourceLines = hasCostlyLines(program);
    const again = buildTestCommand(options, seed, getCliName());
    const test = withSubjectDefaults({ ...code, subject: program, options, seed });
    const controls = { again, omitsSourceLines, signal: AbortSignal.any([signal, cancellation]) };
    const longLogs = new SpooledLogs();
    const writeLogFile = longLogs.append.bind(longLogs);
    const result = await screenInWorker(program, { ...test, ...controls, writeLogFile });
    if (!("outcome" in result)) {
      longLogs.discard();
      return { options, seed, ...result, again };
    }
    const fallback = await loadFallbackIfNeeded(program, result.outcome);
    if (fallback !== null) {
      longLogs.discard();
      return screenAs(fallback, { options, seed }, cancellation);
    }
    const run = { ...test, ...result, again, longLogs, omitsSourceLines };
    // Collecting source lines requires a rerun, so collect them only if the run may be reported.
    const isNotable = sweepFailureCause(run.outcome) !== null || getStatus(run.outcome) === "unknown";
    const mayBeReported = isNotable && options.hasShortEnding !== true;
    if (!mayBeReported) return run;
    function onVerdict(judged: CompletedRun): void {
      if (!controls.signal.aborted && asFailure(judged) !== null) unreported.set(seed, judged);
    }
    const explanation = await explainFailure(run, { signal: controls.signal, onVerdict });
    return explanation.run;
  }
  const endings = new ShortEndings(code.workload);
  function planSeed(seed: number): PlannedSeed {
    const seedCase = drawCase(seed);
    return { ...seedCase, triesShortEnding: allowsShortEndings && endings.shouldTry(seedCase) };
  }
  const screen = (planned: PlannedSeed, cancellation: AbortSignal) =>
    screenSeed(planned, signal, (testCase) => screenAs(subject, testCase, cancellation));
  function record(screened: ScreenedSeed): void {
    endings.add(screened.ending, !("outcome" in screened.result));
    unreported.delete(screened.result.seed);
    onResult(screened);
  }
  // Choose the options for a whole batch up front, so that they do not depend on which runs finish first.
  let start = 0;
  while (start < seeds.length && !shouldStop()) {
    const end = start + Math.min(Math.max(start, FIRST_BATCH_SIZE), MAX_BATCH_SIZE);
    const cases = seeds.slice(start, end).map(planSeed);
    await mapConcurrentlyInOrder(cases, jobs ?? availableParallelism(), shouldStop, screen, record);
    start = end;
  }
  return signal.aborted ? [...unreported.values()].sort((a, b) => a.seed - b.seed) : [];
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
    if ("outcome" in short) short.longLogs?.discard();
    const hasNothingToReport =
      "outcome" in short ? isMerelyUnavailable(short.outcome) : short.warnings.size === 0;
    if (hasNothingToReport) return short;
    ending = "repeated";
    return run({ options, seed });
  });
  return { ...result, ending };
}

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
  return "outcome" in result && sweepFailureCause(result.outcome) !== null ? result : null;
}
