/**
 * Detects figures (measured values of metrics) that are so close to a limit that Maelstrom may give the
 * opposite verdict. Latencies depend on how the nodes' timers happen to line up, which differs from run to
 * run on both testers.
 */
import type { Part } from "./challenges.ts";
import { isWithinBound } from "./grade.ts";
import type { MetricName, Metrics } from "./metrics.ts";

/**
 * The typical upper bound on the difference between our figure and Maelstrom's. See
 * docs/reference/differences.md.
 */
const ERROR_PERCENT: { readonly [measure in MetricName]?: number } = {
  "msgs/op": 10,
  "median latency": 20,
  "max latency": 20,
};

export interface CloseFigure {
  readonly measure: MetricName;
  readonly value: number;
  readonly limit: number;
  readonly errorPercent: number;
}

/**
 * If all limits are met, returns the latencies that are just below their limits. (`narrow-pass.ts` handles
 * messages per operation.) Otherwise returns the figures that missed their limits, provided that all of them
 * missed narrowly.
 */
export function findCloseFigures(part: Part, metrics: Metrics): readonly CloseFigure[] {
  const met: CloseFigure[] = [];
  const missed: CloseFigure[] = [];
  for (const requirement of part.limit ?? []) {
    if (!("than" in requirement)) continue;
    const { measure, than: limit } = requirement;
    const value = metrics.get(measure) ?? null;
    if (value === null) return [];
    const figure = { measure, value, limit, errorPercent: ERROR_PERCENT[measure] ?? 0 };
    if (!isWithinBound(requirement, value, limit)) missed.push(figure);
    else if (measure !== "msgs/op") met.push(figure);
  }
  if (missed.length === 0) return met.filter(isClose);
  return missed.every(isClose) ? missed : [];
}

function isClose({ value, limit, errorPercent }: CloseFigure): boolean {
  return Math.abs(value - limit) * 100 <= errorPercent * limit;
}
