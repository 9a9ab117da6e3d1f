/** Prints progress for real-time runs and other slow work. */
import { hasFailed, type RunOutcome } from "@gossip-glomers/engine";
import { formatProgress, renderEarlyHeadline } from "@gossip-glomers/runner/run/format-progress";
import type { Observer, Progress } from "@gossip-glomers/simulator";
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Output } from "../terminal/context.ts";

const TERMINAL_INTERVAL_MS = 100;
/** Print progress rarely to a pipe, where lines cannot be overwritten. */
const PIPE_INTERVAL_MS = 5_000;

const BAR_WIDTH = 20;

/** Progress messages for a failed run in virtual time, shown between its verdict and its report. */
export const SEEKING_CAUSE = "looking for the cause…";

export const SHRINKING = "shrinking the failing run…";

type ProgressOutput = Pick<Output, "interactive" | "status" | "print">;

/**
 * Returns a function that shows a line of progress, unless the previous one was shown too recently. A
 * skipped line is not even rendered.
 *
 * @param now - a monotonic clock in milliseconds
 */
export function throttleProgress(
  output: ProgressOutput,
  now = (): number => performance.now(),
): (renderLine: () => string) => void {
  let lastShownAt = now();
  return (renderLine) => {
    const time = now();
    const intervalMs = output.interactive ? TERMINAL_INTERVAL_MS : PIPE_INTERVAL_MS;
    if (time - lastShownAt < intervalMs) return;
    lastShownAt = time;
    if (output.interactive) output.status(renderLine());
    else output.print(renderLine());
  };
}

/** @param timeLimit - the length of the run's main phase, or null if a script decides it */
export function createProgressObserver(output: ProgressOutput, timeLimit: Nanoseconds | null): Observer {
  let latest: Progress | null = null;
  // Throttle by the run's own clock, so that the printed times are evenly spaced.
  const show = throttleProgress(output, () => (latest?.elapsed ?? 0) / 1e6);
  return {
    progress(progress) {
      const previous = latest;
      latest = progress;
      show(() => formatProgress(progress, previous, timeLimit));
    },
    log: (line) => output.print(line),
  };
}

/** @param fraction - may exceed 1, because a run continues for a while after its time limit */
export function renderBar(fraction: number): string {
  const filled = Math.floor(BAR_WIDTH * Math.min(fraction, 1));
  return "█".repeat(filled).padEnd(BAR_WIDTH, "░");
}

/**
 * Says that a run has failed, before slow work on its report. Does nothing for other runs. A pipe gets no
 * headline, because it would stay above the report, whose shrunk run may have a different one.
 */
export function announceFailure(outcome: RunOutcome, activity: string, output: ProgressOutput): void {
  if (outcome.kind === "crashed" || !hasFailed(outcome.judged.status)) return;
  const verdict = outcome.judged.status === "crashed" ? "✗ a node exited" : "✗ incorrect behaviour";
  if (output.interactive) output.status(`${renderEarlyHeadline(outcome) ?? verdict}\n${activity}`);
  else output.print(`${verdict}; ${activity}`);
}
