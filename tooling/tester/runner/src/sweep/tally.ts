/** The statistics of a sweep: counts by status, and the spread of the valid runs' figures. */

import { formatMetric, type ReportedMetricName, type ReportedMetrics } from "@gossip-glomers/challenges";
import { quantiles } from "@gossip-glomers/checkers";
import type { Status } from "@gossip-glomers/engine";
import type { Nanoseconds } from "@gossip-glomers/trace";
import { type Availability, isDead, type SuccessCount } from "../run/availability.ts";

const NS_PER_HOUR = 3.6e12;

/** Ordered from best to worst. */
const STATUSES: readonly Status[] = ["valid", "unknown", "invalid", "crashed"];

/** A run is "unavailable" if its only problem is that too few operations succeeded. */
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
      this.#figures.getOrInsertComputed(name, () => []).push(value);
    }
  }

  countUnavailableAs(status: Status, runs: number = this.count("unavailable")): void {
    this.#counts.set(status, this.count(status) + runs);
    this.#counts.set("unavailable", this.count("unavailable") - runs);
  }

  addAvailability(availability: Availability): void {
    this.#duringFaults = {
      attempted: this.#duringFaults.attempted + availability.duringFaults.attempted,
      succeeded: this.#duringFaults.succeeded + availability.duringFaults.succeeded,
    };
    if (isDead(availability)) this.#deadRuns++;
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

  get worstStatus(): Status {
    return STATUSES.findLast((status) => this.count(status) > 0) ?? "valid";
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
    return this.#virtualTime / NS_PER_HOUR;
  }

  /** The minimum, median and maximum of each figure. */
  get spreads(): readonly Spread[] {
    const spreads: Spread[] = [];
    for (const [name, values] of this.#figures) {
      const [min, median, max] = quantiles(values, [0, 0.5, 1]);
      if (min === undefined || median === undefined || max === undefined) continue;
      spreads.push({
        name,
        min: formatMetric(name, min),
        median: formatMetric(name, median),
        max: formatMetric(name, max),
      });
    }
    return spreads;
  }
}

/** The distribution of one figure, formatted with its unit. */
export interface Spread {
  readonly name: ReportedMetricName;
  readonly min: string;
  readonly median: string;
  readonly max: string;
}

/** A kind of warning, with the headline and replay command of the first run that had it. */
export interface SweepWarning {
  readonly headline: string;
  readonly again: string;
  readonly count: number;
}
