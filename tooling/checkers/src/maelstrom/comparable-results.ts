/**
 * Reduces results to their deterministic fields, so that Maelstrom's stored results can be compared with our
 * own.
 */
import { type Datum, type DatumRecord, Float, isRecord } from "@gossip-glomers/history";

/**
 * Keeps only `valid?`, `op` and `previous-ok`. Knossos races two algorithms and takes the first answer. Only
 * one of them reports configurations, and it picks an arbitrary ten if there are more.
 */
export function comparableLinKvResult(result: DatumRecord): DatumRecord {
  const results = new Map<Datum, Datum>();
  for (const [key, value] of result.results instanceof Map ? result.results : []) {
    results.set(key, isRecord(value) ? comparableKeyResult(value) : value);
  }
  return { ...result, results };
}

function comparableKeyResult(result: DatumRecord): DatumRecord {
  const { linearizable } = result;
  if (!isRecord(linearizable)) return result;
  const { "valid?": valid, op, "previous-ok": previousOk } = linearizable;
  return { ...result, linearizable: { "valid?": valid, op, "previous-ok": previousOk } };
}

/**
 * Ordering anomalies. They are not compared if offsets are inconsistent, because they then depend on which
 * message Jepsen picks for an offset.
 */
const ORDER_ANOMALY = /-(skip|poll|send)$/;

/**
 * Only the number of errors of each type is comparable. Which ones are listed, and which reader, key or
 * message each names, depends on the cycle that Elle finds first and on the order of Clojure's hash maps. A
 * failed analysis is comparable only by its validity.
 */
export function comparableKafkaResult(result: DatumRecord): DatumRecord {
  if (result.error !== undefined) return { "valid?": result["valid?"] };
  const hasInconsistentOffsets = result["inconsistent-offsets"] !== undefined;
  const fields = Object.entries(result).map(([name, value]): [string, Datum | undefined] => {
    if (name === "worst-realtime-lag" && isRecord(value)) return [name, comparableLag(value)];
    if (hasInconsistentOffsets && ORDER_ANOMALY.test(name)) return [name, null];
    return [name, isRecord(value) && value.errs !== undefined ? (value.count ?? null) : value];
  });
  return Object.fromEntries(fields);
}

/** Keeps only the lag if it is zero, because any poll may then be named as the worst. */
function comparableLag(worst: DatumRecord): DatumRecord {
  const { lag } = worst;
  const isZero = lag === 0 || (lag instanceof Float && lag.value === 0);
  return isZero ? { lag } : worst;
}
