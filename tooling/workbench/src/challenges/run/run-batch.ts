/** Runs the rows of programs that are built, and that share a clock: in this process, or each in a child. */

import { availableParallelism } from "node:os";
import { relative } from "node:path";
import { type Challenge, OptionError } from "@gossip-glomers/engine";
import type { Context } from "../../cli/context.ts";
import { isCommandLine } from "../../program/command-line.ts";
import type { BuiltProgram } from "../../program/resolve-program.ts";
import { type ChallengeResult, type ChallengeResults, createErrorResult } from "../challenge-result.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { runChallengeInChild } from "./child-process.ts";
import { FailureOrder } from "./failure-order.ts";
import { type ProgressListener, renderForTerminal } from "./row-progress.ts";
import { type Explain, type LocalOptions, runChallenge } from "./run-challenge.ts";
import { type RowSlot, scheduleRows } from "./schedule-rows.ts";
import type { ChallengeTask, RowContext } from "./task.ts";

/** In real time, nodes mostly wait, so a core can serve more than one challenge. */
const JOBS_PER_CORE = 1.5;

/** The main thread judges every simulated run, which is a third of the work, so further workers would wait for it. */
const MAX_WORKERS = 4;

interface RowJob {
  readonly row: Challenge;
  readonly program: BuiltProgram;
}

interface RunOptions
  extends Pick<ChallengesOptions, "jobs" | "store" | "official" | "testArguments" | "verbose" | "virtual"> {
  readonly seed: number;
  /** Whether the command runs further rows, before or after these. */
  readonly hasOtherRows: boolean;
  /** The rows before these that have failed. */
  readonly failedIds: readonly string[];
}

export async function runBatch(
  rows: readonly RowJob[],
  options: RunOptions,
  context: Context,
): Promise<ChallengeResults> {
  const isOwn = rows.some(({ program }) => program.origin !== "solutions");
  const isRealTime = rows.some(({ program }) => program.subject.kind === "bin");
  // Solutions in virtual time are run often, and writing their passes would be a third of the work.
  const storesPassingRuns = isOwn || isRealTime;
  // A child would warm up the JIT compiler for each row, whereas a worker thread stays warm from one solution to the next.
  const sharesWorkers = !isOwn && !isRealTime && options.jobs === null;
  const jobs = options.jobs ?? chooseJobs(isRealTime, sharesWorkers);
  const usesChildren = jobs > 1 && rows.length > 1 && !sharesWorkers;
  const defersFailures = isOwn && !options.verbose;
  const failureOrder = new FailureOrder(options.failedIds);

  /** Only the brief report shows a shrunk run, and a user's programs get that report only for their first failure. */
  async function isWorthShrinking(id: string): Promise<boolean> {
    if (isRealTime || options.verbose || context.results?.isJson === true) return false;
    return !isOwn || failureOrder.isFirst(id);
  }

  const scheduling = {
    jobs,
    isRealTime,
    // A row in virtual time may move to real time, where only `--jobs 1` limits it to one cluster.
    mayOverlapRuns: options.jobs !== 1,
    isSlow: storesPassingRuns,
    defersFailures,
    hasOtherRows: options.hasOtherRows,
    isOverview: !isOwn && !options.verbose,
    keepsOrder: sharesWorkers,
  };
  const postponed = new Map<string, Explain>();

  async function runRow({ row, program }: RowJob, slot: RowSlot) {
    const { onProgress, overlapsWith } = slot;
    const { id } = row;
    const task = { ...describeTask(row, program, options, context), overlapsWith, storesPassingRuns };
    const recordOutcome = failureOrder.start(id);
    function waitUntilAlone(): Promise<void> {
      // The later rows must end first, so they cannot wait for this one's outcome.
      recordOutcome(false);
      return slot.waitUntilAlone();
    }
    const rowContext = { ...context, isWorthShrinking: () => isWorthShrinking(id), waitUntilAlone };
    const listener: ProgressListener = (progress) => {
      if (progress.decision !== undefined) recordOutcome(progress.decision.verdict.outcome === "failed");
      onProgress(progress);
    };
    try {
      if (usesChildren) return await runChallengeInChild(task, rowContext, listener);
      // Shrinking takes seconds, for which the later rows' verdicts must not wait.
      const mayPostpone = defersFailures && (await isWorthShrinking(id));
      const postpone = mayPostpone ? (explain: Explain) => postponed.set(id, explain) : undefined;
      return await runHere(task, program, rowContext, listener, { postpone });
    } finally {
      recordOutcome(false);
    }
  }

  const results = await scheduleRows(rows, scheduling, context, runRow);
  return addReports(results, postponed, context);
}

function chooseJobs(isRealTime: boolean, sharesWorkers: boolean): number {
  if (isRealTime) return Math.ceil(JOBS_PER_CORE * availableParallelism());
  return sharesWorkers ? Math.min(availableParallelism(), MAX_WORKERS) : 1;
}

async function addReports(
  results: ChallengeResults,
  postponed: ReadonlyMap<string, Explain>,
  { output }: Context,
): Promise<ChallengeResults> {
  const completed = new Map(results);
  for (const [id, explain] of postponed) {
    const report = await explain((progress) =>
      output.status(renderForTerminal(`${id}  `, progress, output.columns)),
    );
    const result = results.get(id);
    if (result?.kind === "decided") completed.set(id, { ...result, report });
  }
  output.status(null);
  return completed;
}

async function runHere(
  task: ChallengeTask,
  program: BuiltProgram,
  context: RowContext,
  onProgress: ProgressListener,
  local: LocalOptions,
): Promise<ChallengeResult> {
  try {
    return await runChallenge(task, program, context, onProgress, local);
  } catch (error) {
    if (error instanceof OptionError) return createErrorResult(error.message);
    throw error;
  }
}

function describeTask(
  row: Challenge,
  { subject, path, origin, guess }: BuiltProgram,
  { seed, store, official, testArguments, verbose, virtual }: RunOptions,
  { directory, output: { colours, columns, interactive } }: Context,
) {
  const name = isCommandLine(subject, directory) ? subject.file : relative(directory, path) || ".";
  return {
    row,
    subject: { ...subject, file: name },
    isGuess: origin === "guessed",
    seed,
    testArguments,
    isOfficialOnly: official,
    isVirtualOnly: virtual,
    store,
    presentation: {
      colours,
      columns,
      interactive,
      isVerbose: verbose,
      isOwnProgram: origin !== "solutions",
      offersHint: guess?.isTemplate === true,
    },
  };
}
