/** The metrics on which challenges have requirements. */

import type { JudgedRun } from "@gossip-glomers/engine/data";
import { type Datum, type DatumRecord, Float, isRecord } from "@gossip-glomers/trace";

interface Unit {
  /** The text that follows a value. */
  readonly suffix: string;
  /** Null if the unit is not a duration. */
  readonly msPerUnit: number | null;
}

const UNITLESS: Unit = { suffix: "", msPerUnit: null };
const MILLISECONDS: Unit = { suffix: " ms", msPerUnit: 1 };
const SECONDS: Unit = { suffix: " s", msPerUnit: 1000 };

export type ReportedMetricName =
  "msgs/op" | "server messages" | "availability" | "median latency" | "max latency" | "worst lag";

export type DerivedMetricName =
  "max side latency" | "failed sends while cut" | "unstored adds" | "anomalies vs. causal";

interface ReportedMetric {
  readonly name: ReportedMetricName;
  readonly unit: Unit;
  readonly path: Path;
}

/** The metrics that Maelstrom reports, with their paths in results.edn (MAELSTROM.md 17.1). */
const REPORTED_METRICS: readonly ReportedMetric[] = [
  { name: "msgs/op", unit: UNITLESS, path: ["net", "servers", "msgs-per-op"] },
  { name: "server messages", unit: UNITLESS, path: ["net", "servers", "msg-count"] },
  { name: "availability", unit: UNITLESS, path: ["availability", "ok-fraction"] },
  { name: "median latency", unit: MILLISECONDS, path: ["workload", "stable-latencies", 0.5] },
  { name: "max latency", unit: MILLISECONDS, path: ["workload", "stable-latencies", 1] },
  { name: "worst lag", unit: SECONDS, path: ["workload", "worst-realtime-lag", "lag"] },
];

/** The units of the metrics that we derive from a run ourselves, in `derived-metrics.ts`. */
export const DERIVED_METRIC_UNITS: { readonly [name in DerivedMetricName]: Unit } = {
  "max side latency": MILLISECONDS,
  "failed sends while cut": UNITLESS,
  "unstored adds": UNITLESS,
  "anomalies vs. causal": UNITLESS,
};

export type MetricName = ReportedMetricName | "server bytes" | DerivedMetricName;

/** A metric that the results do not contain is absent from the map. */
export type ReportedMetrics = ReadonlyMap<ReportedMetricName, number>;

/** Null means that the metric does not apply to the run, for example because it had no partition. */
export type Metrics = ReadonlyMap<MetricName, number | null>;

const UNITS: ReadonlyMap<string, Unit> = new Map([
  ...REPORTED_METRICS.map(({ name, unit }): [string, Unit] => [name, unit]),
  ...Object.entries(DERIVED_METRIC_UNITS),
]);

function getUnit(name: MetricName): Unit {
  return UNITS.get(name) ?? UNITLESS;
}

export function readReportedMetrics(results: DatumRecord): ReportedMetrics {
  const metrics = new Map<ReportedMetricName, number>();
  for (const { name, path } of REPORTED_METRICS) {
    const value = lookupNumber(results, path);
    if (value !== undefined) metrics.set(name, value);
  }
  return metrics;
}

/** Returns the metrics that any run has: those that Maelstrom reports, and the bytes between servers. */
export function collectRunMetrics(
  judged: Pick<JudgedRun, "results" | "countServerBytes">,
): ReadonlyMap<MetricName, number> {
  const metrics = new Map<MetricName, number>(readReportedMetrics(judged.results));
  const bytes = judged.countServerBytes();
  if (bytes !== null) metrics.set("server bytes", bytes);
  return metrics;
}

/** Converts a metric's value to milliseconds. Returns null if the metric is not a duration. */
export function toMilliseconds(name: MetricName, value: number): number | null {
  const { msPerUnit } = getUnit(name);
  return msPerUnit === null ? null : value * msPerUnit;
}

/**
 * Formats a value with its unit: `0.35`, `285 ms`. Uses four significant digits, so that 30.04 does not look
 * equal to a limit of 30.
 */
export function formatMetric(name: MetricName, value: number, digits = 4): string {
  const rounded = Number(value.toPrecision(digits));
  return name === "server bytes" ? formatBytes(rounded) : `${rounded}${getUnit(name).suffix}`;
}

function formatBytes(bytes: number): string {
  if (bytes >= 1e6) return `${bytes / 1e6} MB`;
  return bytes >= 1e3 ? `${bytes / 1e3} kB` : `${bytes} B`;
}

/** A path of keys into a datum. Numbers select entries of maps such as `{0.5 285, 1 529}`. */
export type Path = readonly (string | number)[];

export function lookup(datum: Datum, path: Path): Datum | undefined {
  let found: Datum | undefined = datum;
  for (const key of path) {
    if (found instanceof Map) found = found.get(key);
    else if (isRecord(found)) found = Object.hasOwn(found, key) ? found[key] : undefined;
    else return undefined;
  }
  return found;
}

export function lookupNumber(datum: Datum, path: Path): number | undefined {
  const found = lookup(datum, path);
  if (found instanceof Float) return found.value;
  return typeof found === "number" ? found : undefined;
}
