/**
 * Formats the text that is shown before a run's report is ready: its progress line, and its early headline.
 */
import type { RunOutcome } from "@gossip-glomers/engine";
import { summarizeRun } from "@gossip-glomers/report";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { Progress } from "@gossip-glomers/simulator";
import type { Nanoseconds } from "@gossip-glomers/trace";

/**
 * For example: `12.0 s of 30 s   998 ops/s   11980 succeeded   3 with unknown outcome   network split`.
 *
 * @param timeLimit - null if the run ends when its script does
 */
export function formatProgress(
  progress: Progress,
  previous: Progress | null,
  timeLimit: Nanoseconds | null,
): string {
  const { ok, fail, info, elapsed, inFlight, partitioned } = progress;
  const completed = countCompleted(progress) - (previous === null ? 0 : countCompleted(previous));
  const interval = elapsed - (previous?.elapsed ?? 0);
  const rate = interval > 0 ? (completed * 1e9) / interval : 0;
  const isPastLimit = timeLimit !== null && elapsed > timeLimit;
  const time = `${(elapsed / 1e9).toFixed(1)} s`;
  const fields = [
    timeLimit === null || isPastLimit ? time : `${time} of ${timeLimit / 1e9} s`,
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

function countCompleted({ ok, fail, info }: Progress): number {
  return ok + fail + info;
}

/**
 * Returns an invalid run's headline, so that it can be shown before the cause is found. Returns null for
 * other runs.
 */
export function renderEarlyHeadline(outcome: RunOutcome): string | null {
  if (outcome.kind === "crashed" || outcome.judged.valid !== false) return null;
  const { headline, leadsWithFinding } = summarizeRun(outcome.judged);
  return leadsWithFinding ? `✗ ${escapeControls(headline)}` : null;
}
