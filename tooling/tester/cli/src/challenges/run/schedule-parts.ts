/**
 * Decides when each part runs, and which parts run in parallel. The caller supplies the function that runs a
 * part, on our simulator or on Maelstrom.
 */
import type { Overlap, Part } from "@gossip-glomers/challenges";
import { renderOverviewHeading } from "@gossip-glomers/report/terminal";
import { listNodes } from "@gossip-glomers/runner/parts/part-options";
import type { PartContext } from "@gossip-glomers/runner/parts/task";
import { Semaphore } from "@gossip-glomers/runner/run/semaphore";
import type { Context } from "../../terminal/context.ts";
import type { PartResult, PartResults, TimedResult } from "../part-result.ts";
import { OrderedPrinter } from "./ordered-printer.ts";
import { type DisplayOptions, PartPrinter } from "./part-printer.ts";
import type { ProgressListener } from "./part-progress.ts";
import { StatusBoard } from "./status-board.ts";

/**
 * In real time, a part with at least this many nodes runs alone. Starting its processes occupies all cores
 * for a second or two, which would inflate the latencies of any other part.
 */
const LARGE_CLUSTER_NODES = 10;

/** The services that the scheduler provides to a running part. */
export interface PartSlot extends Pick<PartContext, "waitUntilAlone"> {
  readonly overlapsWith: Overlap;
  readonly onProgress: ProgressListener;
}

interface SchedulingOptions {
  /** The maximum number of parts that run in parallel. */
  readonly jobs: number;
  readonly isRealTime: boolean;
  /** Whether one part's real-time runs may execute concurrently. Defaults to `jobs > 1`. */
  readonly mayOverlapRuns?: boolean;
  /** Buffers each part's output until all earlier parts have printed theirs. */
  readonly keepsOrder?: boolean;
  readonly display: DisplayOptions;
}

export async function scheduleParts<Task extends { readonly part: Part }>(
  tasks: readonly Task[],
  { jobs, isRealTime, mayOverlapRuns = jobs > 1, keepsOrder = false, display }: SchedulingOptions,
  { output, interruption }: Pick<Context, "output" | "interruption">,
  run: (task: Task, slot: PartSlot) => Promise<PartResult>,
): Promise<PartResults> {
  const results = new Map<string, TimedResult>();
  const board = new StatusBoard(output, () =>
    tasks.length > 1 ? [`${results.size} of ${tasks.length} finished`] : [],
  );

  const freeJobs = new Semaphore(jobs);
  const printNow = (text: string): void => output.print(text);
  const orderedPrinter = keepsOrder ? new OrderedPrinter(printNow) : null;

  async function runPart(
    task: Task,
    overlapsWith: Overlap,
    takeAllJobs: () => Promise<void>,
    print: (text: string) => void,
  ): Promise<void> {
    const printer = new PartPrinter(task.part, display, { output, board, print });
    printer.showStart();
    const result = await run(task, {
      overlapsWith,
      onProgress: (progress) => printer.showProgress(progress),
      waitUntilAlone: () => printer.showWait(takeAllJobs),
    });
    results.set(task.part.id, { ...result, tookMs: printer.elapsedMs });
    printer.showResult(result);
  }

  /**
   * Runs a part once enough job slots are free. If the part later needs to run alone, it releases its slots
   * and requests every slot. That request waits behind the parts that have not started.
   */
  async function schedule(task: Task, jobCount: number, overlapsWith: Overlap): Promise<void> {
    const writer = orderedPrinter?.addPart();
    let lease = freeJobs.acquire(jobCount);
    let hasAskedForAll = false;
    async function takeAllJobs(): Promise<void> {
      if (!hasAskedForAll) {
        void lease.then((release) => release());
        lease = freeJobs.acquire(jobs);
        hasAskedForAll = true;
      }
      await lease;
    }
    await lease;
    try {
      if (interruption.cause === null)
        await runPart(task, overlapsWith, takeAllJobs, writer?.print ?? printNow);
    } finally {
      writer?.end();
      // Do not await the lease: an interrupted part may still be queued for its slots.
      void lease.then((release) => release());
    }
  }

  if (display.isOverview) output.print(`\n${renderOverviewHeading(tasks.map(({ part }) => part))}`);
  const soloTasks = tasks.filter(({ part }) => isRealTime && listNodes(part).length >= LARGE_CLUSTER_NODES);
  const parallelTasks = tasks.filter((task) => !soloTasks.includes(task));
  const ownOverlap = mayOverlapRuns ? "own runs" : "none";
  const sharedOverlap = jobs > 1 && parallelTasks.length > 1 ? "other parts" : ownOverlap;
  await Promise.all([
    ...parallelTasks.map((task) => schedule(task, 1, sharedOverlap)),
    // Large clusters run last, so that they do not delay the verdicts of the easy parts by minutes.
    ...soloTasks.map((task) => schedule(task, jobs, ownOverlap)),
  ]).finally(() => board.close());
  return results;
}
