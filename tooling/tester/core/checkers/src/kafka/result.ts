/** Writes the anomalies of logs in the format of Jepsen's result. */
import { type Datum, type DatumRecord, EdnList, keyword } from "@gossip-glomers/trace";
import { type Identity, identityOf } from "../datum/identity.ts";
import type { LogAnalysis } from "./analysis.ts";
import type { LogCase } from "./cases.ts";
import { isLogFunction } from "./messages.ts";
import { type Lag, lagRecord } from "./realtime-lag.ts";
import { type Unseen, unseenRecord } from "./unseen.ts";

/**
 * The maximum number of cases to list for these anomaly types. We keep the largest cases of a `-skip`
 * anomaly, and the smallest cases of the others. Types not named here are listed in full, as in Jepsen.
 */
const MAX_LISTED_CASES: readonly (readonly [type: RegExp, limit: number])[] = [
  [/^(duplicate|inconsistent-offsets)$/, 32],
  [/^(phantom|unseen-at-end|invented-commit)$/, 8],
  [/^G1c(-process|-realtime)?$|^(int-)?nonmonotonic-(poll|send)$|^(int-)?(poll|send)-skip$/, 8],
];

/**
 * @param allowedTypes are listed in `error-types`, but not in `bad-error-types`
 * @returns `worst-realtime-lag` in seconds, `bad-error-types`, `error-types`, `info-txn-causes`, and
 * `{count, errs}` for each type that was found
 */
export function buildKafkaResult(
  analysis: LogAnalysis,
  anomalies: ReadonlyMap<string, readonly LogCase[]>,
  unseen: Unseen | null,
  worstLag: Lag | null,
  allowedTypes: ReadonlySet<string>,
): DatumRecord {
  const errors = new Map<string, DatumRecord>();
  for (const [type, cases] of anomalies) errors.set(type, casesRecord(type, cases));
  if (unseen !== null) errors.set("unseen", unseenRecord(unseen));
  const types = [...errors.keys()].sort();
  return {
    "worst-realtime-lag": lagRecord(worstLag),
    "bad-error-types": new EdnList(types.filter((type) => !allowedTypes.has(type)).map(keyword)),
    "error-types": new EdnList(types.map(keyword)),
    "info-txn-causes": new EdnList(listIndeterminateCauses(analysis)),
    ...Object.fromEntries(types.map((type) => [type, errors.get(type)])),
  };
}

function casesRecord(type: string, cases: readonly LogCase[]): DatumRecord {
  if (type === "empty-transaction-graph") return { count: 1, errs: true };
  const records = selectListedCases(type, cases).map(({ record }) => record());
  return { count: cases.length, errs: new EdnList(records) };
}

function selectListedCases(type: string, cases: readonly LogCase[]): readonly LogCase[] {
  const limit = MAX_LISTED_CASES.find(([pattern]) => pattern.test(type))?.[1];
  if (limit === undefined) return cases;
  const bySize = cases.toSorted((a, b) => a.size - b.size);
  return type.endsWith("-skip") ? bySize.slice(-limit) : bySize.slice(0, limit);
}

/** Returns the distinct errors of indeterminate sends and polls. */
function listIndeterminateCauses({ history }: LogAnalysis): Datum[] {
  const causes = new Map<Identity, Datum>();
  for (const { type, f, error = null } of history) {
    if (type === "info" && isLogFunction(f)) causes.set(identityOf(error), error);
  }
  return [...causes.values()];
}
