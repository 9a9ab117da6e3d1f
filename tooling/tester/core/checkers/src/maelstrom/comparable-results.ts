/**
 * Reduces results to their deterministic fields, so that Maelstrom's stored results can be compared with our
 * own.
 */
import { type Datum, type DatumRecord, Float, isRecord } from "@gossip-glomers/trace";

/**
 * Keeps only `valid?`, `op` and `previous-ok`, because the reported configurations vary. Knossos races two
 * algorithms and takes the first answer. Only one algorithm reports configurations, and it lists at most ten,
 * chosen arbitrarily.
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
 * Matches ordering anomalies. We do not compare these if offsets are inconsistent. One offset then holds
 * several messages, and the anomalies depend on which message Jepsen picks.
 */
const ORDER_ANOMALY = /-(skip|poll|send)$/;

/**
 * Keeps only the number of errors of each type. The listed errors and their details (reader, key, message)
 * depend on which cycle Elle finds first, and on Clojure's hash map order. If the analysis failed, keeps only
 * `valid?`.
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

/** If the worst lag is zero, drops the other fields, because all polls then tie for worst. */
function comparableLag(worst: DatumRecord): DatumRecord {
  const { lag } = worst;
  const isZero = lag === 0 || (lag instanceof Float && lag.value === 0);
  return isZero ? { lag } : worst;
}
