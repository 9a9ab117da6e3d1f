/** The statistics of a sweep, and their text: counts by status, and the spread of the valid runs' figures. */

import { quantiles } from "@gossip-glomers/checkers";
import {
  formatMetric,
  type ReportedMetricName,
  type ReportedMetrics,
  type RunOutcome,
  type Status,
} from "@gossip-glomers/engine";
import { pluralize } from "@gossip-glomers/report";
import {
  alignColumns,
  escapeControls,
  renderDate,
  renderRunLocation,
  renderRunVerdict,
} from "@gossip-glomers/report/terminal";
import type { Nanoseconds } from "@gossip-glomers/trace";
import picocolors from "picocolors";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import { isDead, type Service, type SuccessCount } from "../run/service.ts";
import type { SettingRecord } from "./network-survival.ts";

/** Ordered from best to worst. */
const STATUSES: readonly Status[] = ["valid", "unknown", "invalid", "crashed"];

/** An unavailable run is not valid only because too few operations succeeded. */
export type SweepStatus = Status | "unavailable";

export class Tally {
  readonly #counts = new Map<SweepStatus, number>();
  readonly #figures = new Map<ReportedMetricName, number[]>();
  #virtualTime: Nanoseconds = 0;
  #duringFaults: SuccessCount = { attempted: 0, succeeded: 0 };
  #deadRuns = 0;

  /**
   * Counts a run. Keeps its metrics only if it is valid, because a broken run says nothing about efficiency.
   */
  add(status: SweepStatus, figures: ReportedMetrics, duration: Nanoseconds): void {
    this.#counts.set(status, this.count(status) + 1);
    this.#virtualTime += duration;
    if (status !== "valid") return;
    for (const [name, value] of figures) {
      const values = this.#figures.get(name);
      if (values === undefined) this.#figures.set(name, [value]);
      else values.push(value);
    }
  }

  countUnavailableAs(status: Status, runs: number = this.count("unavailable")): void {
    this.#counts.set(status, this.count(status) + runs);
    this.#counts.set("unavailable", this.count("unavailable") - runs);
  }

  addService(service: Service): void {
    this.#duringFaults = {
      attempted: this.#duringFaults.attempted + service.duringFaults.attempted,
      succeeded: this.#duringFaults.succeeded + service.duringFaults.succeeded,
    };
    if (isDead(service)) this.#deadRuns++;
  }

  get duringFaults(): SuccessCount {
    return this.#duringFaults;
  }

  get deadRuns(): number {
    return this.#deadRuns;
  }

  count(status: SweepStatus): number {
    return this.#counts.get(status) ?? 0;
  }

  get runs(): number {
    return [...this.#counts.values()].reduce((sum, count) => sum + count, 0);
  }

  /** An unknown verdict is not a failure: the run only had too little evidence. */
  get failures(): number {
    return this.count("invalid") + this.count("crashed");
  }

  /** The exit code of the worst run. */
  get code(): ExitCode {
    return exitCode[STATUSES.findLast((status) => this.count(status) > 0) ?? "valid"];
  }

  /** For example `1999 valid, 1 invalid, 0 unknown`. Other runs are listed only if there were any. */
  get countsText(): string {
    const statuses: SweepStatus[] = ["valid", "invalid", "unknown"];
    if (this.count("crashed") > 0) statuses.push("crashed");
    if (this.count("unavailable") > 0) statuses.push("unavailable");
    return statuses.map((status) => `${this.count(status)} ${status}`).join(", ");
  }

  /** The total duration of all runs on the nodes' clock. */
  get virtualHours(): number {
    return this.#virtualTime / 3.6e12;
  }

  /** The minimum, median and maximum of each figure. */
  get spreads(): readonly Spread[] {
    return [...this.#figures].flatMap(([name, values]) => {
      const [min, median, max] = quantiles(values, [0, 0.5, 1]);
      if (min === undefined || median === undefined || max === undefined) return [];
      return [
        {
          name,
          min: formatMetric(name, min),
          median: formatMetric(name, median),
          max: formatMetric(name, max),
        },
      ];
    });
  }
}

/** The distribution of one figure, formatted with its unit. */
export interface Spread {
  readonly name: ReportedMetricName;
  readonly min: string;
  readonly median: string;
  readonly max: string;
}

/** Formats the progress line: `312 of 2000 seeds   18.2 runs/s   311 valid, 1 invalid, 0 unknown` */
export function sweepProgressLine({ runs, countsText }: Tally, seeds: number, elapsedMs: number): string {
  return `${runs} of ${seeds} seeds   ${rateText(runs, elapsedMs)}   ${countsText}`;
}

/**
 * Describes how often operations succeeded, to show how much the sweep tested. Empty if there were no faults
 * and no dead runs.
 */
export function serviceText(tally: Tally, deadly: readonly SettingRecord[]): string {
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
export function failureText(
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

/** A kind of warning, with the headline and replay command of the first run that had it. */
export interface SweepWarning {
  readonly headline: string;
  readonly again: string;
  readonly count: number;
}

export function warningText({ headline, again, count }: SweepWarning): string {
  return `WARNING  In ${pluralize(count, "valid run")}: ${escapeControls(headline)}\nAgain    ${again}`;
}

/** Discloses the runs with a short ending, which can miss a bug that shows only after a long idle period. */
export function shortEndingsText(count: number, recoverySeconds: number): string {
  const runs = count === 1 ? "it" : "them";
  return `${pluralize(count, "run")} ended early to save time. To run ${runs} in full, add --recovery ${recoverySeconds}.`;
}

/** Explains why a sweep stopped before its last seed. */
export function stopText(failures: number, left: number): string {
  return `Stopped after ${pluralize(failures, "failure")}, with ${pluralize(left, "seed")} left. To see more, run it again with --max-failures ${10 * failures}.`;
}

/** `40 s`, `8.4 min`, `2.5 h` */
function formatHours(hours: number): string {
  const round = (value: number): number => Number(value.toPrecision(2));
  if (hours >= 1) return `${round(hours)} h`;
  const minutes = hours * 60;
  return minutes >= 1 ? `${round(minutes)} min` : `${round(minutes * 60)} s`;
}

export function sweepSummary(tally: Tally, elapsedMs: number, colours: boolean): string {
  const colors = picocolors.createColors(colours);
  const counts = tally.failures > 0 ? colors.red(tally.countsText) : colors.green(tally.countsText);
  const time = `${(elapsedMs / 1000).toFixed(1)} s`;
  const virtual = `${formatHours(tally.virtualHours)} simulated`;
  return [
    `${pluralize(tally.runs, "seed")}: ${counts}.   ${rateText(tally.runs, elapsedMs)}, ${virtual} in ${time}`,
    ...(tally.spreads.length === 0 ? [] : ["", spreadText(tally)]),
  ].join("\n");
}

function spreadText({ spreads }: Tally): string {
  const rows = spreads.map(({ name, min, median, max }) => [name, min, median, max]);
  return alignColumns([["of the valid runs", "min", "median", "max"], ...rows]);
}

function rateText(runs: number, elapsedMs: number): string {
  const rate = elapsedMs > 0 ? (runs * 1000) / elapsedMs : 0;
  if (rate > 0 && rate < 0.1) return `${rate.toPrecision(1)} runs/s`;
  return `${rate.toFixed(rate < 10 ? 1 : 0)} runs/s`;
}
