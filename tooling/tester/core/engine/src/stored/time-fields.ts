/** Removes times and durations from results. They are meaningless for a history without timestamps. */
import {
  type Datum,
  type DatumRecord,
  EdnList,
  isRecord,
  isVector,
  itemsOf,
  recordOf,
  Tagged,
} from "@gossip-glomers/trace";

/** The result fields that depend on timestamps, and are meaningless for an untimed history. */
const TIME_FIELDS: ReadonlySet<string> = new Set([
  "worst-stale",
  "stale",
  "stale-count",
  "stable-latencies",
  "lost-latencies",
  "worst-realtime-lag",
  "time",
]);

/** Prepares results for display: removes the times and durations from `:workload`. */
export function withoutDurations(results: DatumRecord, workload: string): DatumRecord {
  if (!isRecord(results.workload)) return results;
  const fields = Object.entries(results.workload).filter(([name]) => !TIME_FIELDS.has(name));
  const figures = Object.fromEntries(fields);
  return { ...results, workload: workload === "kafka" ? withoutTimestamps(figures) : figures };
}

/**
 * Removes the `time` fields from kafka anomalies and their operations. Leaves each operation's `value`
 * untouched, because it is user data.
 */
function withoutTimestamps(datum: Datum): Datum {
  if (datum instanceof Tagged) return new Tagged(datum.tag, withoutTimestamps(datum.value));
  if (datum instanceof EdnList) return new EdnList(datum.items.map(withoutTimestamps));
  if (isVector(datum)) return datum.map(withoutTimestamps);
  if (!isRecord(datum)) return datum;
  const entries: [string, Datum][] = [];
  for (const [name, value] of Object.entries(datum)) {
    if (name === "time" || value === undefined) continue;
    entries.push([name, name === "value" ? value : withoutTimestamps(value)]);
  }
  return recordOf(entries);
}

/**
 * Prepares results for comparison: removes the time fields at every depth, and replaces operations with
 * indices.
 */
export function stripTimeFields(record: DatumRecord): DatumRecord {
  const entries = Object.entries(record).filter(([name]) => !TIME_FIELDS.has(name));
  return recordOf(entries.map(([name, value]) => [name, stripTimes(value ?? null)]));
}

function stripTimes(datum: Datum): Datum {
  if (datum instanceof Tagged) return stripTimes(datum.value);
  const items = itemsOf(datum);
  if (items !== null) return items.map(stripTimes);
  if (datum instanceof Map) return new Map([...datum].map(([key, value]) => [key, stripTimes(value)]));
  if (!isRecord(datum)) return datum;
  return datum.index !== undefined && datum.process !== undefined ? datum.index : stripTimeFields(datum);
}
