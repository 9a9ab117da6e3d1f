/**
 * Formats a run's figures as the tables of the HTML report. Numbers have the same format as in the terminal.
 */

import { formatMetric, type MetricName } from "@gossip-glomers/challenges";
import { formatLatency } from "../format.ts";
import type { FigureRow, FigureTable } from "../page-data.ts";
import type { GradedPart, RunFigures } from "./run-figures.ts";

/** In the order of the page. *Servers* is Maelstrom's term for nodes and services. */
const MEASURE_LABELS: ReadonlyMap<MetricName, string> = new Map([
  ["msgs/op", "Messages between servers per operation"],
  ["server messages", "Messages between servers"],
  ["server bytes", "Bytes between servers"],
  ["median latency", "Median time from acknowledgement until every read had a value"],
  ["max latency", "Maximum time from acknowledgement until every read had a value"],
  ["worst lag", "Maximum poll lag"],
]);

/** Returns a table for each part that has limits, and then one with the remaining figures. */
export function buildFigureTables(figures: RunFigures): readonly FigureTable[] {
  const limitTables = figures.parts
    .map((graded) => buildLimitTable(graded, figures))
    .filter(({ rows }) => rows.length > 0);
  const limitedLabels = new Set(limitTables.flatMap(({ rows }) => rows.map(({ label }) => label)));
  const rows = listRows(figures).filter(({ label }) => !limitedLabels.has(label));
  return [...limitTables, { heading: "Metrics", rows }];
}

function buildLimitTable({ part, grade }: GradedPart, { shownMeasures }: RunFigures): FigureTable {
  const rows: FigureRow[] = [];
  for (const requirement of part.limit ?? []) {
    const { measure } = requirement;
    const value = shownMeasures.get(measure);
    if (value === undefined || !("than" in requirement)) continue;
    const limit = {
      text: formatMetric(measure, requirement.than),
      fraction: value / requirement.than,
      isMet: !grade.missed.includes(requirement),
    };
    rows.push({ label: MEASURE_LABELS.get(measure) ?? measure, text: formatMetric(measure, value), limit });
  }
  return { heading: `Limits of challenge ${part.id}`, rows };
}

function listRows({ shownMeasures, operations, replyLatencies }: RunFigures): readonly FigureRow[] {
  const rows: FigureRow[] = [];
  for (const [name, label] of MEASURE_LABELS) {
    const value = shownMeasures.get(name);
    if (value === undefined) continue;
    // A count is exact, but `formatMetric` rounds.
    rows.push({ label, text: name === "server messages" ? String(value) : formatMetric(name, value) });
  }
  const { ok, total, declaredErrors } = operations;
  rows.push({ label: "Successful operations", text: `${ok} of ${total}` });
  if (declaredErrors > 0)
    rows.push({ label: "Operations that correctly returned a declared error", text: String(declaredErrors) });
  if (replyLatencies !== null) {
    rows.push(
      { label: "Median latency of successful operations", text: formatLatency(replyLatencies.median) },
      { label: "99th percentile latency of successful operations", text: formatLatency(replyLatencies.p99) },
    );
  }
  return rows;
}
