/** Prints progress for real-time runs and other slow work. */
import { hasFailed, type RunOutcome } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { Observer, Progress } from "@gossip-glomers/simulator";
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Output } from "../cli/context.ts";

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

/** @param timeLimit - the length of the run's main phase */
export function createProgressObserver(output: ProgressOutput, timeLimit: Nanoseconds): Observer {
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

/** For example: `12.0 s of 30 s   998 ops/s   11980 succeeded   3 with unknown outcome   network split`. */
export function formatProgress(
  progress: Progress,
  previous: Progress | null,
  timeLimit: Nanoseconds,
): string {
  const { ok, fail, info, elapsed, inFlight, partitioned } = progress;
  const completed = countCompleted(progress) - (previous === null ? 0 : countCompleted(previous));
  const interval = elapsed - (previous?.elapsed ?? 0);
  const rate = interval > 0 ? (completed * 1e9) / interval : 0;
  const isPastLimit = elapsed > timeLimit;
  const time = `${(elapsed / 1e9).toFixed(1)} s`;
  const fields = [
    isPastLimit ? time : `${time} of ${timeLimit / 1e9} s`,
    `${rate.toFixed(rate < 10 ? 1 : 0)} ops/s`,
    `${ok} succeeded`,
  ];
  if (fail > 0) fields.push(`${fail} failed`);
  if (info > 0) fields.push(`${info} with unknown outcome`);
  if (partitioned) fields.push("network partitioned");
  if (isPastLimit) fields.push(describeWait(inFlight));
  return fields.join("   ");
}

function describeWait(inFlight: number): string {
  if (inFlight === 0) return "pausing before the last requests";
  return `waiting for ${inFlight} ${inFlight === 1 ? "reply" : "replies"}`;
}

/** @param fraction - is clamped, because a run goes on for a while after its time limit */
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

/**
 * Returns an invalid run's headline, so that it can be shown before the cause is found. Returns null for
 * other runs.
 */
export function renderEarlyHeadline(outcome: RunOutcome): string | null {
  if (outcome.kind === "crashed" || outcome.judged.valid !== false) return null;
  const [first] = outcome.judged.findings;
  return first?.severity === "error" ? `✗ ${escapeControls(first.story.headline)}` : null;
}

function countCompleted({ ok, fail, info }: Progress): number {
  return ok + fail + info;
}
