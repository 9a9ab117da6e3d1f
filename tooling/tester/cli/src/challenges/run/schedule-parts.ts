/**
 * Schedules challenges, shows their progress, and prints each verdict as soon as it is known. The caller supplies the
 * function that runs a challenge, on our simulator or on Maelstrom.
 */
import type { Overlap, Part, Verdict } from "@gossip-glomers/challenges";
import {
  createStyle,
  describeMeasures,
  renderOverviewFigures,
  renderOverviewHeading,
  renderOverviewLine,
} from "@gossip-glomers/report/terminal";
import { listNodes } from "@gossip-glomers/runner/parts/part-options";
import type { PartContext } from "@gossip-glomers/runner/parts/task";
import { Semaphore } from "@gossip-glomers/runner/run/semaphore";
import type { Context } from "../../terminal/context.ts";
import type { DecidedPart, Decision, PartResult, PartResults, TimedResult } from "../part-result.ts";
import { OrderedPrinter } from "./ordered-printer.ts";
import { type PartProgress, type ProgressListener, renderForPipe } from "./part-progress.ts";
import { StatusBoard } from "./status-board.ts";

/** Fits the longest id, `3d+f`, and a gap. */
const ID_COLUMN_WIDTH = 6;

/**
 * In real time, a challenge with at least this many nodes runs alone. Starting its processes occupies all
 * cores for a second or two, which would inflate the latencies of any other challenge.
 */
const LARGE_CLUSTER_NODES = 10;

/** Print progress rarely to a pipe, where lines cannot be overwritten. */
const PIPE_INTERVAL_MS = 15_000;

/** A challenge's share of the machine and of the screen. */
export interface PartSlot extends Pick<PartContext, "waitUntilAlone"> {
  readonly overlapsWith: Overlap;
  readonly onProgress: ProgressListener;
}

interface SchedulingOptions {
  /** The maximum number of challenges that run in parallel. */
  readonly jobs: number;
  readonly isRealTime: boolean;
  /** Whether one part's real-time runs may execute concurrently. Defaults to `jobs > 1`. */
  readonly mayOverlapRuns?: boolean;
  /** Whether a challenge may take many seconds. Defaults to `isRealTime`. */
  readonly isSlow?: boolean;
  /** Leaves it to the caller to explain a failure, once all challenges have ended. */
  readonly defersFailures?: boolean;
  /** Whether the command runs further parts, before or after these. */
  readonly hasOtherParts?: boolean;
  /** Prints the verdicts as the lines of one table. */
  readonly isOverview?: boolean;
  /** Buffers each part's output until all earlier parts have printed theirs. */
  readonly keepsOrder?: boolean;
}

export async function scheduleParts<Task extends { readonly part: Part }>(
  tasks: readonly Task[],
  {
    jobs,
    isRealTime,
    mayOverlapRuns = jobs > 1,
    isSlow = isRealTime,
    defersFailures = false,
    hasOtherParts = false,
    isOverview = false,
    keepsOrder = false,
  }: SchedulingOptions,
  { output, interruption }: Pick<Context, "output" | "interruption">,
  run: (task: Task, slot: PartSlot) => Promise<PartResult>,
): Promise<PartResults> {
  const results = new Map<string, TimedResult>();
  const { green, red, yellow } = createStyle(output.colours).palette;
  const board = new StatusBoard(output, () =>
    tasks.length > 1 ? [`${results.size} of ${tasks.length} finished`] : [],
  );

  async function runPart(
    task: Task,
    overlapsWith: Overlap,
    takeAllJobs: () => Promise<void>,
    print: (text: string) => void,
  ): Promise<void> {
    const { part } = task;
    const label = part.id.padEnd(ID_COLUMN_WIDTH);
    let start = performance.now();
    let lastPrintedAt = start;
    let printedKnown: string | null = null;
    const isOnlyReport = defersFailures && tasks.length === 1 && !hasOtherParts;

    function printLine(mark: string, text: string): void {
      const time = `${((performance.now() - start) / 1000).toFixed(1)} s`;
      print(isOverview ? renderOverviewLine(mark, part, time, text) : `${mark} ${label}${time}   ${text}`);
    }

    function printShortfalls({ verdict, falseStart }: Decision): void {
      // Print nothing if an auto-detected program failed to start as a node. The caller may retry the part
      // another way.
      if (verdict.outcome === "passed" || falseStart !== null) return;
      const mark = verdict.outcome === "failed" ? red("✗") : yellow("?");
      const text = describeShortfalls(verdict);
      // A single part needs no verdict line, because its report will include the verdict. Until then, a
      // terminal shows the verdict in the status line. A pipe has no status line, so print a progress line
      // there.
      if (!isOnlyReport) printLine(mark, text);
      else if (!output.interactive) print(renderForPipe(label, { text: `${mark} ${text}` }));
    }

    function onProgress(progress: PartProgress): void {
      if (progress.notice !== undefined) print(`↻ ${label}${progress.notice}`);
      if (progress.decision !== undefined) {
        lastPrintedAt = performance.now();
        printShortfalls(progress.decision);
      }
      board.update(label, progress);
      if (progress.isOnlyForTerminal) return;
      if (output.interactive || !isSlow || performance.now() - lastPrintedAt < PIPE_INTERVAL_MS) return;
      lastPrintedAt = performance.now();
      const { known = null } = progress;
      if (known !== null && known !== printedKnown) print(renderForPipe(label, { text: known }));
      printedKnown = known;
      print(renderForPipe(label, progress));
    }

    async function waitUntilAlone(): Promise<void> {
      const waitedFrom = performance.now();
      onProgress({ text: "waiting for the other parts" });
      await takeAllJobs();
      // Exclude the wait from the part's duration.
      start += performance.now() - waitedFrom;
    }

    onProgress({ text: "starting nodes" });
    // A pipe shows no status, and half a minute without output would look like a hang.
    if (!output.interactive && isSlow && !isOverview)
      print(renderForPipe(label, { text: `testing ${part.what}` }));
    const slot = { overlapsWith, onProgress, waitUntilAlone };
    const result = { ...(await run(task, slot)), tookMs: performance.now() - start };
    board.remove(label);
    results.set(part.id, result);
    if (result.kind === "error" && !isOnlyReport) printLine(red("✗"), result.error);
    if (result.kind === "interrupted")
      printLine(yellow("–"), `interrupted   ${result.store ?? ""}`.trimEnd());
    if (result.kind === "decided") {
      const { verdict, report } = result;
      if (verdict.outcome === "passed") {
        const text = isOverview
          ? renderOverviewFigures(part, new Map(verdict.metrics))
          : describePass(part, result);
        printLine(green("✓"), text);
      }
      if (!defersFailures && report.text !== "") print(`\n${report.text}\n`);
    }
    board.draw();
  }

  const freeJobs = new Semaphore(jobs);
  const printNow = (text: string): void => output.print(text);
  const orderedPrinter = keepsOrder ? new OrderedPrinter(printNow) : null;

  /**
   * Runs a part once enough job slots are free. If the part later needs to run alone, it releases its slots
   * and requests every slot. That request waits behind the parts that have not started.
   */
  async function schedule(task: Task, jobCount: number, overlapsWith: Overlap): Promise<void> {
    const printer = orderedPrinter?.addPart();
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
        await runPart(task, overlapsWith, takeAllJobs, printer?.print ?? printNow);
    } finally {
      printer?.end();
      // Do not await the lease: an interrupted part may still be queued for its slots.
      void lease.then((release) => release());
    }
  }

  if (isOverview) output.print(`\n${renderOverviewHeading(tasks.map(({ part }) => part))}`);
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

function describeShortfalls({ screenShortfalls, environmentProblem }: Verdict): string {
  const text = screenShortfalls.join("; ");
  if (environmentProblem === null) return text;
  const { cause, reason } = environmentProblem;
  if (cause === "unsupported feature" || cause === "budget" || cause === "overload") return reason;
  return cause === "load" ? `${text}, on a busy machine` : `${text}; ${reason}`;
}

/**
 * Describes a pass without its notes, which are printed after all parts. Omits the run's folder if the page
 * URL already shows it.
 */
function describePass(part: Part, { verdict, report: { store, pageUrl, logs } }: DecidedPart): string {
  const measures = describeMeasures(part, new Map(verdict.metrics)) || "passed";
  if (pageUrl === null) return `${measures}   ${store ?? ""}`.trimEnd();
  return `${measures}\n  Page  ${pageUrl}${logs === undefined ? "" : `\n  Logs  ${logs}`}`;
}
