/**
 * Normalizes the errors of a kafka result, so that they can be compared regardless of the order of hash maps.
 */
import { type Datum, type DatumRecord, isRecord, itemsOf, printEdn, Tagged } from "@gossip-glomers/trace";
import { comparableKafkaResult } from "../../src/maelstrom/comparable-results.ts";

/** Like `comparableKafkaResult`, but keeps the errors of each type that Maelstrom lists completely. */
export function withComparableErrors(result: DatumRecord): DatumRecord {
  const fields = Object.entries(comparableKafkaResult(result)).map(([type, value]) => {
    const errors = result[type];
    const hasErrors = isRecord(errors) && errors.errs !== undefined && value !== null;
    return [type, hasErrors ? normalizeErrors(type, errors) : value];
  });
  return Object.fromEntries(fields);
}

function normalizeErrors(type: string, { count = null, errs = null }: DatumRecord): Datum {
  const errors = itemsOf(errs) ?? [];
  const isTruncated = typeof count === "number" && count > errors.length;
  const isCycle = type.endsWith("-cycle-exists") || (type.startsWith("G") && type !== "G1a");
  if (isTruncated || isCycle) return { count };
  return { count, errs: errors.map((error) => printEdn(normalize(error))).sort() };
}

function normalize(datum: Datum): Datum {
  if (datum instanceof Tagged) return normalize(datum.value);
  if (datum instanceof Set) return [...datum].map((item) => printEdn(normalize(item))).sort();
  const items = itemsOf(datum);
  if (items !== null) return items.map(normalize);
  if (!isRecord(datum)) return datum;
  // An operation is identified by its index.
  if (datum.index !== undefined && datum.process !== undefined) return datum.index;
  return Object.entries(datum)
    .filter(([name]) => name !== "max-read")
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]): Datum => [name, normalize(value ?? null)]);
}
