/** Renders the statistics of a run: operations, latencies, messages, and the names of its anomalies. */

import { formatMetric, lookup } from "@gossip-glomers/challenges";
import { nameAnomaly } from "@gossip-glomers/diagnostics";
import { type Datum, type DatumRecord, EdnList, isVector, Keyword } from "@gossip-glomers/trace";
import { formatLatency, pluralize } from "../format.ts";
import type { RunFigures } from "../summary/run-figures.ts";
import type { Palette } from "./style.ts";
import { renderField } from "./text.ts";

/** Returns one labelled line per topic. Figures that the run lacks are left out. */
export function renderStatistics(figures: RunFigures, columns: number): readonly string[] {
  const lag = figures.shownMeasures.get("worst lag");
  const topics = {
    Operations: describeOutcomes(figures),
    // Avoid the label "Latency". In the challenges, latency means the time until a value has reached every
    // node.
    Replies: describeReplyLatencies(figures),
    Messages: describeMessages(figures),
    Values: describeValues(figures),
    Lag: lag === undefined ? [] : [`maximum poll lag ${formatMetric("worst lag", lag)}`],
  };
  return Object.entries(topics)
    .filter(([, parts]) => parts.length > 0)
    .map(([label, parts]) => renderField(label, parts.join(", "), columns));
}

function describeMessages({ clientMessageCount, shownMeasures, operations }: RunFigures): readonly string[] {
  const parts: string[] = [];
  if (clientMessageCount !== undefined) parts.push(`${clientMessageCount} with clients`);
  const count = shownMeasures.get("server messages");
  const bytes = shownMeasures.get("server bytes") ?? 0;
  const size = bytes > 0 ? ` (${formatMetric("server bytes", bytes)})` : "";
  // Keep Maelstrom's term for nodes and services, because documented commands search the output for it.
  if (count !== undefined) parts.push(`${count} between servers${size}`);
  const ratio = shownMeasures.get("msgs/op");
  if (ratio !== undefined) parts.push(`${formatMetric("msgs/op", ratio)} per operation`);
  if (operations.clientCrashes > 0) parts.push(describeClientCrashes(operations.clientCrashes));
  return parts;
}

function describeValues({ values, shownMeasures }: RunFigures): readonly string[] {
  if (values === null) return [];
  const parts = [`${values.stable} stable`, `${values.stale} of these after a delay`, `${values.lost} lost`];
  const median = shownMeasures.get("median latency");
  if (median !== undefined) parts.push(`latency p50 ${formatMetric("median latency", median)}`);
  const max = shownMeasures.get("max latency");
  if (max !== undefined) parts.push(`max ${formatMetric("max latency", max)}`);
  return parts;
}

/** Empty if every completed operation was `ok`, because the run's summary already says so. */
function describeOutcomes({ operations, shownMeasures }: RunFigures): readonly string[] {
  const { ok, fail, info, declaredErrors, clientCrashes } = operations;
  if (fail === 0 && info === 0) return [];
  const parts = [`${ok} succeeded`, `${fail} failed`, `${info} with unknown outcome`];
  const okFraction = shownMeasures.get("availability");
  if (okFraction !== undefined) {
    const decimals = Number.isInteger(okFraction) ? 0 : 3;
    parts.push(`${(okFraction * 100).toFixed(decimals)} % available`);
    if (declaredErrors > 0) parts.push(`counting ${pluralize(declaredErrors, "declared error")}`);
    if (clientCrashes > 0) parts.push(describeClientCrashes(clientCrashes));
  }
  return parts;
}

/**
 * Explains why Maelstrom's ratios differ from the displayed counts: they count client crashes as operations.
 */
function describeClientCrashes(count: number): string {
  return `counting ${count} planned client ${count === 1 ? "crash" : "crashes"}`;
}

function describeReplyLatencies({ replyLatencies, operations }: RunFigures): readonly string[] {
  if (replyLatencies === null) return [];
  const { median, p99, max } = replyLatencies;
  return [
    `latency p50 ${formatLatency(median)}`,
    `p99 ${formatLatency(p99)}`,
    `max ${formatLatency(max)}${operations.fail > 0 ? " (successful requests only)" : ""}`,
  ];
}

/** The fields of results.edn that list anomalies: one for transactions, one for kafka. */
const ANOMALY_FIELDS = ["anomaly-types", "bad-error-types"] as const;

/** Returns a line such as `Anomalies   intermediate read (G1b)`, so that the anomalies can be looked up. */
export function renderAnomalyNames(results: DatumRecord, palette: Palette): readonly string[] {
  const names = ANOMALY_FIELDS.flatMap((field) => listKeywords(lookup(results, ["workload", field]) ?? null));
  return names.length === 0 ? [] : [palette.dim(renderField("Anomalies", names.map(nameAnomaly).join(", ")))];
}

function listKeywords(datum: Datum): readonly string[] {
  const items = datum instanceof EdnList ? datum.items : datum;
  if (!isVector(items)) return [];
  return items.filter((item) => item instanceof Keyword).map(({ name }) => name);
}
