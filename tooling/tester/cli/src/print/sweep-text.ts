/** The texts that a sweep prints: its progress, its failures and its summary. */
import type { RunOutcome } from "@gossip-glomers/engine";
import { pluralize } from "@gossip-glomers/report";
import {
  alignColumns,
  createStyle,
  escapeControls,
  renderDate,
  renderRunLocation,
  renderRunVerdict,
} from "@gossip-glomers/report/terminal";
import type { SettingRecord } from "@gossip-glomers/runner/sweep/network-survival";
import type { SweepWarning, Tally } from "@gossip-glomers/runner/sweep/tally";

/** Formats the progress line: `312 of 2000 seeds   18.2 runs/s   311 valid, 1 invalid, 0 unknown` */
export function formatSweepProgress({ runs, countsText }: Tally, seeds: number, elapsedMs: number): string {
  return `${runs} of ${seeds} seeds   ${formatRate(runs, elapsedMs)}   ${countsText}`;
}

/**
 * Describes how often operations succeeded, to show how much the sweep tested. A run is *dead* if almost none
 * of its operations succeeded.
 *
 * @param deadly - the network settings under which most runs were dead
 */
export function describeAvailability(tally: Tally, deadly: readonly SettingRecord[]): string {
  const { attempted, succeeded } = tally.duringFaults;
  const lines: string[] = [];
  if (attempted > 0)
    lines.push(`During faults, ${succeeded} of ${pluralize(attempted, "operation")} succeeded.`);
  if (tally.deadRuns > 0) {
    lines.push(
      `Under a tenth of the operations succeeded in ${pluralize(tally.deadRuns, "run")}. Such a run tests little.`,
    );
  }
  // If every run was dead, the network settings are not the cause, so omit them.
  if (tally.deadRuns < tally.runs) {
    for (const { setting, runs, deadRuns } of deadly)
      lines.push(`  with ${setting}: ${deadRuns} of ${runs} runs`);
  }
  const unavailable = tally.count("unavailable");
  if (unavailable > 0) {
    lines.push(
      `In ${pluralize(unavailable, "unavailable run")}, too few operations succeeded, which faults or bad luck can explain.`,
    );
  }
  return lines.join("\n");
}

/** Formats a failing run: its verdict, first finding, folder and replay command. */
export function formatFailure(
  failure: {
    readonly seed: number;
    readonly outcome: RunOutcome;
    readonly again: string;
    readonly store: string;
  },
  colours: boolean,
): string {
  const { seed, outcome, again, store } = failure;
  const reason =
    outcome.kind === "crashed"
      ? `The test crashed: ${escapeControls(outcome.reason)}`
      : renderRunVerdict(outcome.judged, colours, Number.POSITIVE_INFINITY);
  const date = renderDate(outcome.kind === "crashed" ? outcome : outcome.judged);
  return [`── seed ${seed}`, reason, ...date, renderRunLocation(store, again), ""].join("\n");
}

export function formatWarning({ headline, again, count }: SweepWarning): string {
  return `WARNING  In ${pluralize(count, "valid run")}: ${escapeControls(headline)}\nAgain    ${again}`;
}

/** Discloses the runs with a short ending, which can miss a bug that shows only after a long idle period. */
export function describeShortEndings(count: number, recoverySeconds: number): string {
  const runs = count === 1 ? "it" : "them";
  return `${pluralize(count, "run")} ended early to save time. To run ${runs} in full, add --recovery ${recoverySeconds}.`;
}

/** Explains why a sweep stopped before its last seed. */
export function describeEarlyStop(failures: number, left: number): string {
  return `Stopped after ${pluralize(failures, "failure")}, with ${pluralize(left, "seed")} left. To see more, run it again with --max-failures ${10 * failures}.`;
}

/** Formats a duration as `40 s`, `8.4 min` or `2.5 h`. */
function formatHours(hours: number): string {
  const round = (value: number): number => Number(value.toPrecision(2));
  if (hours >= 1) return `${round(hours)} h`;
  const minutes = hours * 60;
  return minutes >= 1 ? `${round(minutes)} min` : `${round(minutes * 60)} s`;
}

export function formatSweepSummary(tally: Tally, elapsedMs: number, colours: boolean): string {
  const colors = createStyle(colours).palette;
  const counts = tally.failures > 0 ? colors.red(tally.countsText) : colors.green(tally.countsText);
  const time = `${(elapsedMs / 1000).toFixed(1)} s`;
  const virtual = `${formatHours(tally.virtualHours)} simulated`;
  return [
    `${pluralize(tally.runs, "seed")}: ${counts}.   ${formatRate(tally.runs, elapsedMs)}, ${virtual} in ${time}`,
    ...(tally.spreads.length === 0 ? [] : ["", formatSpreads(tally)]),
  ].join("\n");
}

function formatSpreads({ spreads }: Tally): string {
  const rows = spreads.map(({ name, min, median, max }) => [name, min, median, max]);
  return alignColumns([["of the valid runs", "min", "median", "max"], ...rows]);
}

function formatRate(runs: number, elapsedMs: number): string {
  const rate = elapsedMs > 0 ? (runs * 1000) / elapsedMs : 0;
  if (rate > 0 && rate < 0.1) return `${rate.toPrecision(1)} runs/s`;
  return `${rate.toFixed(rate < 10 ? 1 : 0)} runs/s`;
}
