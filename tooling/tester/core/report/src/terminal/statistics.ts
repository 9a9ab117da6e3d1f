/** Renders the statistics of a run: operations, latencies, messages, and the names of its anomalies. */

import { formatMetric, lookup, lookupNumber, type Path } from "@gossip-glomers/challenges";
import { nameAnomaly } from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import type { Latencies } from "@gossip-glomers/engine/stored";
import { type Datum, type DatumRecord, EdnList, isVector, Keyword } from "@gossip-glomers/trace";
import { formatSignificant, pluralize } from "../format.ts";
import { countDeclaredErrors, countLostValues, countOperations } from "../summary/describe-run.ts";
import type { Palette } from "./style.ts";
import { renderField } from "./text.ts";

/** Where a number is in results.edn, and how to word it. */
type Statistic = readonly [path: Path, describe: (value: number) => string];

const round = (value: number): string => formatSignificant(value, 4);

/**
 * Statistics for broadcast and g-set. In results.edn, a value is stable if every read after some point
 * contains it. A value is stale if it became stable only after a delay. The reads may all come from one node,
 * so other nodes may still lack a stable value.
 */
const SET_STATISTICS: readonly Statistic[] = [
  [["workload", "stable-count"], (count) => `${count} stable`],
  [["workload", "stale-count"], (count) => `${count} of these after a delay`],
  [["workload", "lost-count"], (count) => `${count} lost`],
];

const SET_LATENCIES: readonly Statistic[] = [
  [["workload", "stable-latencies", 0.5], (ms) => `latency p50 ${round(ms)} ms`],
  [["workload", "stable-latencies", 1], (ms) => `max ${round(ms)} ms`],
];

const KAFKA_STATISTICS: readonly Statistic[] = [
  [["workload", "worst-realtime-lag", "lag"], (seconds) => `maximum poll lag ${round(seconds)} s`],
];

/** Returns one labelled line per topic. Statistics that the results lack are left out. */
export function renderStatistics(
  { results, countServerBytes }: Pick<JudgedRun, "results" | "countServerBytes">,
  latencies: Latencies | null,
  columns: number,
): readonly string[] {
  const { fail, clientCrashes } = countOperations(results);
  const messages = describeMessages(results, countServerBytes());
  if (clientCrashes > 0) messages.push(describeClientCrashes(clientCrashes));
  const topics = {
    Operations: describeOutcomes(results),
    // Avoid the label "Latency". In the challenges, latency means the time until a value has reached every
    // node.
    Replies: latencies === null ? [] : describeLatencies(latencies, fail > 0),
    Messages: messages,
    Values: describeValues(results),
    Lag: describeStatistics(results, KAFKA_STATISTICS),
  };
  return Object.entries(topics)
    .filter(([, parts]) => parts.length > 0)
    .map(([label, parts]) => renderField(label, parts.join(", "), columns));
}

function describeMessages(results: DatumRecord, serverBytes: number | null): string[] {
  const hasTraffic = serverBytes !== null && serverBytes > 0;
  const size = hasTraffic ? ` (${formatMetric("server bytes", serverBytes)})` : "";
  return describeStatistics(results, [
    [["net", "clients", "msg-count"], (count) => `${count} with clients`],
    // Keep Maelstrom's term for nodes and services, because documented commands search the output for it.
    [["net", "servers", "msg-count"], (count) => `${count} between servers${size}`],
    [["net", "servers", "msgs-per-op"], (ratio) => `${round(ratio)} per operation`],
  ]);
}

/** Omits the latencies if a value was lost, because they cover only the values that arrived. */
function describeValues(results: DatumRecord): readonly string[] {
  if (countLostValues(results) === 0)
    return describeStatistics(results, [...SET_STATISTICS, ...SET_LATENCIES]);
  // A real loss makes the run invalid. Otherwise, values count as lost only because the run was cut short.
  return results["valid?"] === false ? describeStatistics(results, SET_STATISTICS) : [];
}

/** Empty if every operation was `ok`, because the run's summary already says so. */
function describeOutcomes(results: DatumRecord): readonly string[] {
  const { total, ok, fail, info, clientCrashes } = countOperations(results);
  if (ok === total) return [];
  const parts = [`${ok} succeeded`, `${fail} failed`, `${info} with unknown outcome`];
  const okFraction = lookupNumber(results, ["availability", "ok-fraction"]);
  if (okFraction !== undefined) {
    const decimals = Number.isInteger(okFraction) ? 0 : 3;
    parts.push(`${(okFraction * 100).toFixed(decimals)} % available`);
    const declaredCount = countDeclaredErrors(results);
    if (declaredCount > 0) parts.push(`counting ${pluralize(declaredCount, "declared error")}`);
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

function describeLatencies({ median, p99, max }: Latencies, hasFailedOps: boolean): readonly string[] {
  const format = (ms: number): string => `${formatSignificant(ms, 3)} ms`;
  return [
    `latency p50 ${format(median)}`,
    `p99 ${format(p99)}`,
    `max ${format(max)}${hasFailedOps ? " (successful requests only)" : ""}`,
  ];
}

function describeStatistics(results: DatumRecord, statistics: readonly Statistic[]): string[] {
  const parts: string[] = [];
  for (const [path, describe] of statistics) {
    const value = lookupNumber(results, path);
    if (value !== undefined) parts.push(describe(value));
  }
  return parts;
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
