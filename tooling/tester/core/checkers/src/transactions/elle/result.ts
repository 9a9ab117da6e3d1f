/** Turns anomalies into Maelstrom's verdict and result map (MAELSTROM.md 15.2 and 15.4). */
import { type Datum, type DatumRecord, EdnList, keyword } from "@gossip-glomers/trace";
import type { ElleAnomalyName } from "../../anomaly-names.ts";
import type { Validity } from "../../verdict.ts";
import { elementsOf, type Transaction } from "../transaction.ts";
import type { DataType, ElleAnalysis } from "./analysis.ts";
import { boundaryOf, impossibleModels } from "./model/boundary.ts";
import type { Anomalies, AnomalyCase } from "./witness.ts";

/** Elle lists these among the anomalies, but they only say that it could not decide. */
const INCONCLUSIVE: ReadonlySet<string> = new Set(["empty-transaction-graph", "cycle-search-timeout"]);

const CYCLE_EXISTS_SUFFIX = /-cycle-exists$/;

/**
 * The result lists the cases of an anomaly until their transactions contain this many values. Each case
 * repeats whole transactions, so one read of n aborted appends would otherwise print n² values.
 */
const MAX_LISTED_VALUES = 1_000_000;

export interface MaelstromVerdict {
  readonly valid: Validity;
  readonly result: DatumRecord;
  /** The anomalies that are prohibited or inconclusive. */
  readonly reported: Anomalies;
}

/** @param prohibited the anomalies that the requested models prohibit */
export function judgeLikeMaelstrom(
  analysis: ElleAnalysis,
  prohibited: ReadonlySet<string>,
): MaelstromVerdict {
  const { anomalies, workload } = analysis;
  const relevant = filterAnomalies(anomalies, (kind) => prohibited.has(kind) || INCONCLUSIVE.has(kind));
  const reported = withoutRedundantProofs(relevant);

  if (reported.size === 0) return { valid: true, result: resultWithoutAnomalies(workload), reported };
  if (workload.write === "append") {
    const valid = [...reported.keys()].some((kind) => prohibited.has(kind)) ? false : "unknown";
    return { valid, result: resultMap(reported, anomalies), reported };
  }

  // Mimic Maelstrom's wrapper around the register checker: ignore a timeout, and treat anything else as a
  // violation, even an empty graph (MAELSTROM.md 15.4).
  const remaining = filterAnomalies(reported, (kind) => kind !== "cycle-search-timeout");
  return { valid: remaining.size === 0, result: resultMap(remaining, anomalies), reported };
}

/** The result for a valid history. For registers it has two empty fields, as in Maelstrom. */
export function resultWithoutAnomalies({ write }: DataType): DatumRecord {
  return write === "append" ? {} : { "anomaly-types": new EdnList([]), anomalies: null };
}

function filterAnomalies(anomalies: Anomalies, keep: (kind: string) => boolean): Anomalies {
  return new Map([...anomalies].filter(([kind]) => keep(kind)));
}

/** Drops `MODEL-cycle-exists` if another anomaly already rules out that model. */
function withoutRedundantProofs(anomalies: Anomalies): Anomalies {
  const isProof = (kind: string): boolean => CYCLE_EXISTS_SUFFIX.test(kind);
  const ruledOut = impossibleModels([...anomalies.keys()].filter((kind) => !isProof(kind)));
  return filterAnomalies(
    anomalies,
    (kind) => !isProof(kind) || !ruledOut.has(kind.replace(CYCLE_EXISTS_SUFFIX, "")),
  );
}

function listRecords(cases: readonly AnomalyCase[]): readonly DatumRecord[] {
  const records: DatumRecord[] = [];
  let valueCount = 0;
  for (const { record, witness } of cases) {
    if (valueCount >= MAX_LISTED_VALUES) break;
    records.push(record);
    if (witness === null) continue;
    valueCount += countValues(witness.reader);
    if ("writer" in witness) valueCount += countValues(witness.writer);
  }
  return records;
}

function countValues({ steps }: Transaction): number {
  return steps.reduce((count, { value }) => count + Math.max(1, elementsOf(value).length), 0);
}

/**
 * Builds the result map. The fields `not` and `also-not` reflect all anomalies, including those that the
 * requested models allow.
 */
function resultMap(reported: Anomalies, all: Anomalies): DatumRecord {
  const kinds = [...reported.keys()].sort();
  const casesOf = (kind: ElleAnomalyName): Datum =>
    kind === "empty-transaction-graph" ? true : listRecords(reported.get(kind) ?? []);
  const { not, alsoNot } = boundaryOf(impossibleModels(all.keys()));
  return {
    "anomaly-types": new EdnList(kinds.map(keyword)),
    anomalies: Object.fromEntries(kinds.map((kind) => [kind, casesOf(kind)])),
    not: new Set(not.map(keyword)),
    "also-not": new Set(alsoNot.map(keyword)),
  };
}
