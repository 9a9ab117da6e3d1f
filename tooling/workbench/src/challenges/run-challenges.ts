/**
 * Schedules challenges, shows their progress, and prints a line as each one finishes. A challenge that
 * failed while the machine was busy is retried alone. The caller supplies the function that runs a
 * challenge, on our simulator or on Maelstrom.
 */
import type { Challenge } from "@gossip-glomers/engine";
import { formatMeasures } from "@gossip-glomers/report/terminal";
import picocolors from "picocolors";
import type { Context } from "../cli/context.ts";
import { forEachConcurrently } from "../run/concurrency-limit.ts";
import { listNodes } from "./challenge-options.ts";
import { type ChallengeResult, type ChallengeResults, gradeResult } from "./challenge-result.ts";
import { findRetryReason, isInconclusive } from "./grade-rows.ts";
import { type ProgressListener, type RowProgress, renderForPipe, renderForTerminal } from "./row-progress.ts";

/** Fits the longest id, `3d+f`, and a gap. */
const ID_COLUMN_WIDTH = 6;

/**
 * In real time, a challenge with at least this many nodes runs alone. Starting its processes occupies all
 * cores for a second or two, which would inflate the latencies of any other challenge.
 */
const LARGE_CLUSTER_NODES = 10;

/** In a pipe every line of progress stays, so there are few. */
const PIPE_INTERVAL_MS = 15_000;

interface SchedulingOptions {
  /** The maximum number of challenges that run in parallel. */
  readonly jobs: number;
  readonly isRealTime: boolean;
  /** Whether a challenge may take many seconds. The default is that it does in real time. */
  readonly isSlow?: boolean;
  /** Leaves it to the caller to explain a failure, once all challenges have ended. */
  readonly defersFailures?: boolean;
  /** Whether the command runs further rows, before or after these. */
  readonly hasOtherRows?: boolean;
}

export async function runChallenges<Task extends { readonly row: Challenge }>(
  tasks: readonly Task[],
  { jobs, isRealTime, isSlow = isRealTime, defersFailures = false, hasOtherRows = false }: SchedulingOptions,
  { output, interruption }: Pick<Context, "output" | "interruption">,
  run: (task: Task, onProgress: ProgressListener, isRetry: boolean) => Promise<ChallengeResult>,
): Promise<ChallengeResults> {
  const results = new Map<string, ChallengeResult>();
  const progressById = new Map<string, RowProgress>();
  const isInterrupted = (): boolean => interruption.cause !== null;

  function showStatus(): void {
    const lines = [...progressById].map(([id, progress]) =>
      renderForTerminal(id.padEnd(ID_COLUMN_WIDTH), progress, output.columns),
    );
    if (tasks.length > 1) lines.push(`${results.size} of ${tasks.length} rows finished`);
    output.status(lines.join("\n"));
  }

  async function runAttempt(task: Task, retryReason: string | null = null): Promise<void> {
    const { row } = task;
    let lastPrintedAt = performance.now();
    const onProgress = (progress: RowProgress): void => {
      progressById.set(row.id, progress);
      showStatus();
      if (output.interactive || !isSlow || performance.now() - lastPrintedAt < PIPE_INTERVAL_MS) return;
      lastPrintedAt = performance.now();
      output.print(renderForPipe(row.id.padEnd(ID_COLUMN_WIDTH), progress));
    };
    onProgress({ text: "starting nodes" });
    // A pipe shows no status, and half a minute without output would look like a hang.
    if (!output.interactive && isSlow) output.print(`▶ ${row.id.padEnd(ID_COLUMN_WIDTH)}${row.what}`);
    const start = performance.now();
    const completed = await run(task, onProgress, retryReason !== null);
    const result = { ...completed, tookMs: performance.now() - start, retryReason };
    progressById.delete(row.id);
    results.set(row.id, result);
    const explanation = result.interrupted === null ? result.text : "";
    // A single challenge that fails needs no line besides its explanation.
    const isExplainedLater = defersFailures && (explanation !== "" || result.error !== null);
    const isLineNeedless = isExplainedLater && tasks.length === 1 && !hasOtherRows;
    // After a false start, the caller may run the row again in another way.
    if (!isLineNeedless && result.falseStart === null)
      output.print(renderResult(row, result, output.colours));
    if (!defersFailures && explanation !== "") output.print(`\n${explanation}\n`);
    showStatus();
  }

  const soloTasks = tasks.filter(({ row }) => isRealTime && listNodes(row).length >= LARGE_CLUSTER_NODES);
  const parallelTasks = tasks.filter((task) => !soloTasks.includes(task));
  await forEachConcurrently(soloTasks, 1, isInterrupted, runAttempt);
  await forEachConcurrently(parallelTasks, jobs, isInterrupted, runAttempt);

  for (const task of tasks) {
    const { row } = task;
    const reason = findRetryReason(results.get(row.id), row);
    if (reason === null || isInterrupted()) continue;
    output.print(`↻ ${row.id}  the machine was too busy: ${reason}; running this row again alone`);
    await runAttempt(task, reason);
    // If the machine is still busy, another program is the cause, and further retries would not help.
    if (findRetryReason(results.get(row.id), row) !== null) break;
  }
  output.status(null);
  return results;
}

/** Renders a line such as `✓ 3d    31.2 s   msgs/op 1.04, …`. */
function renderResult(row: Challenge, result: ChallengeResult, colours: boolean): string {
  const { green, red, yellow } = picocolors.createColors(colours);
  const idAndTime = `${row.id.padEnd(ID_COLUMN_WIDTH)}${(result.tookMs / 1000).toFixed(1)} s`;
  if (result.error !== null) return `${red("✗")} ${idAndTime}   ${result.error}`;
  const store = result.store === null ? "" : `   ${result.store}`;
  if (result.interrupted !== null) return `${yellow("–")} ${idAndTime}   interrupted${store}`;
  const metrics = new Map(result.metrics);
  const { passed, shortfalls } = gradeResult(row, result);
  if (isInconclusive(result, row))
    return `${yellow("?")} ${idAndTime}   ${shortfalls.join("; ")}, on a busy machine`;
  if (!passed) return `${red("✗")} ${idAndTime}   ${shortfalls.join("; ")}`;
  const line = `${green("✓")} ${idAndTime}   ${formatMeasures(row, metrics).join(", ")}${store}`;
  // The notes stand in the table of results.
  return result.pageUrl === null ? line : `${line}\n  Page  ${result.pageUrl}`;
}
