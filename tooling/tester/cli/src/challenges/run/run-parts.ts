/**
 * Runs a batch of parts, all in real time or all in virtual time. Their programs are already built. Parts run
 * in this process, or each in a child process.
 */

import { availableParallelism } from "node:os";
import { relative } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import { isCommandLine } from "@gossip-glomers/host/build/command-line";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import type { Context } from "../../terminal/context.ts";
import type { ChallengesOptions } from "../command-options.ts";
import type { PartResults } from "../part-result.ts";
import { runPartInChild } from "./child-process.ts";
import { FailureOrder } from "./failure-order.ts";
import type { ProgressListener } from "./part-progress.ts";
import { type Explain, runPart, toErrorResult } from "./run-part.ts";
import { type PartSlot, scheduleParts } from "./schedule-parts.ts";
import { StatusBoard } from "./status-board.ts";

/** In real time, nodes mostly wait, so a core can serve more than one part. */
const JOBS_PER_CORE = 1.5;

/**
 * More workers would only wait for the main thread, which judges every simulated run. Judging is a third of
 * the work.
 */
const MAX_WORKERS = 4;

interface PartJob {
  readonly part: Part;
  readonly program: BuiltProgram;
}

interface RunOptions
  extends Pick<ChallengesOptions, "jobs" | "store" | "testArguments" | "verbose" | "virtual"> {
  readonly seed: number;
  readonly isRealTime: boolean;
  /** Whether the command runs further parts, before or after these. */
  readonly hasOtherParts: boolean;
  /** The parts that failed in earlier batches. */
  readonly failedIds: readonly string[];
}

export async function runParts(
  parts: readonly PartJob[],
  options: RunOptions,
  context: Context,
): Promise<PartResults> {
  const isOwnProgram = parts.some(({ program }) => program.origin !== "solutions");
  const { isRealTime } = options;
  // Do not store passing virtual-time runs of the bundled solutions. These runs are frequent, and writing
  // them to disk would be a third of the work.
  const storesPassingRuns = isOwnProgram || isRealTime;
  // Simulate the solutions in shared worker threads, which stay warm. A child process per part would have to
  // warm up the JIT compiler each time.
  const sharesWorkers = !isOwnProgram && !isRealTime && options.jobs === null;
  const jobs = options.jobs ?? chooseJobs(isRealTime, sharesWorkers);
  const usesChildren = jobs > 1 && parts.length > 1 && !sharesWorkers;
  const defersFailures = isOwnProgram && !options.verbose;
  const failureOrder = new FailureOrder(options.failedIds);

  /**
   * We shrink a failure only if it gets a brief report, because no other report shows the shrunk run. For the
   * user's own programs, only the first failure gets a brief report.
   */
  async function isWorthShrinking(id: string): Promise<boolean> {
    if (isRealTime || options.verbose) return false;
    return !isOwnProgram || failureOrder.isFirst(id);
  }

  const scheduling = {
    jobs,
    isRealTime,
    // A part's runs may overlap unless the user passed `--jobs 1`. Do not test `jobs` here: it can default to
    // 1 in virtual time, and we still want overlap after a fallback to real time.
    mayOverlapRuns: options.jobs !== 1,
    keepsOrder: sharesWorkers,
    display: {
      isSlow: storesPassingRuns,
      isOverview: !isOwnProgram && !options.verbose,
      defersFailures,
      isOnlyPart: parts.length === 1 && !options.hasOtherParts,
    },
  };
  const postponed = new Map<string, Explain>();

  async function runJob({ part, program }: PartJob, slot: PartSlot) {
    const { onProgress, overlapsWith } = slot;
    const { id } = part;
    const task = { ...describeTask(part, program, options, context), overlapsWith, storesPassingRuns };
    const recordOutcome = failureOrder.start(id);
    function waitUntilAlone(): Promise<void> {
      // Record an outcome now, to avoid a deadlock. This part is about to wait for later parts, and they may
      // be waiting for its outcome.
      recordOutcome(false);
      return slot.waitUntilAlone();
    }
    const partContext = { ...context, isWorthShrinking: () => isWorthShrinking(id), waitUntilAlone };
    const listener: ProgressListener = (progress) => {
      if (progress.decision !== undefined) recordOutcome(progress.decision.verdict.outcome === "failed");
      onProgress(progress);
    };
    try {
      if (usesChildren) return await runPartInChild(task, partContext, listener);
      // Postpone the explanation, so that slow shrinking does not delay later parts' verdicts.
      const mayPostpone = defersFailures && (await isWorthShrinking(id));
      const postpone = mayPostpone ? (explain: Explain) => postponed.set(id, explain) : undefined;
      return await runPart(task, program, partContext, listener, postpone).catch(toErrorResult);
    } finally {
      recordOutcome(false);
    }
  }

  const results = await scheduleParts(parts, scheduling, context, runJob);
  return addReports(results, postponed, context);
}

function chooseJobs(isRealTime: boolean, sharesWorkers: boolean): number {
  if (isRealTime) return Math.ceil(JOBS_PER_CORE * availableParallelism());
  return sharesWorkers ? Math.min(availableParallelism(), MAX_WORKERS) : 1;
}

/** Builds the reports that `runPart` postponed, and adds them to the results. */
async function addReports(
  results: PartResults,
  postponed: ReadonlyMap<string, Explain>,
  { output }: Context,
): Promise<PartResults> {
  const completed = new Map(results);
  for (const [id, explain] of postponed) {
    const board = new StatusBoard(output);
    const report = await explain((progress) => board.update(`${id}  `, progress)).finally(() =>
      board.close(),
    );
    const result = results.get(id);
    if (result?.kind === "decided") completed.set(id, { ...result, report });
  }
  return completed;
}

function describeTask(
  part: Part,
  { subject, path, origin }: BuiltProgram,
  { seed, store, testArguments, verbose, virtual }: RunOptions,
  { directory, output: { colours, columns, interactive } }: Context,
) {
  const name = isCommandLine(subject, directory) ? subject.file : relative(directory, path) || ".";
  return {
    part,
    subject: { ...subject, file: name },
    isGuess: origin === "guessed",
    seed,
    testArguments,
    isOfficialOnly: testArguments.includes("--maelstrom-compat"),
    isVirtualOnly: virtual,
    store,
    presentation: {
      colours,
      columns,
      interactive,
      isVerbose: verbose,
      isOwnProgram: origin !== "solutions",
    },
  };
}
