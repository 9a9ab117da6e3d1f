/** Extracts transactions from a raw trace. Keys and values become strings, in the format that facts use. */
import { type Datum, isVector, Keyword, type Operation } from "@gossip-glomers/trace";
import type { ReadResult } from "../../src/wording/read-result.ts";
import { listOperations, type RawOperation } from "./raw-operations.ts";
import { cachePerTrace, type RawMessage, type RawTrace, toJson } from "./raw-trace.ts";

export interface RawStep {
  readonly f: string;
  readonly key: string;
  /** The result of a read, or the value of a write. */
  readonly value: ReadResult;
}

export interface RawTransaction extends RawOperation {
  readonly requested: readonly RawStep[];
  /** Empty unless the transaction committed. */
  readonly returned: readonly RawStep[];
}

/** A read, with the steps of its transaction on the same key. */
export interface RawRead {
  readonly key: string;
  readonly result: ReadResult;
  readonly before: readonly RawStep[];
  readonly after: readonly RawStep[];
}

export const listTransactions: (raw: RawTrace) => readonly RawTransaction[] = cachePerTrace((raw) =>
  listOperations(raw).map(toTransaction),
);

/** The transactions whose requests a story shows. */
export function listShownTransactions(
  raw: RawTrace,
  shown: readonly RawMessage[],
): readonly RawTransaction[] {
  return listTransactions(raw).filter(({ request }) => shown.includes(request));
}

function toTransaction(operation: RawOperation): RawTransaction {
  const { invocation, end } = operation;
  return {
    ...operation,
    requested: parseSteps(invocation),
    returned: end.type === "ok" ? parseSteps(end) : [],
  };
}

function parseSteps({ value: steps }: Operation): readonly RawStep[] {
  return (isVector(steps) ? steps : []).map((step) => {
    const [f, key, value = null] = isVector(step) ? step : [];
    return { f: f instanceof Keyword ? f.name : String(f), key: toJson(key), value: parseValue(value) };
  });
}

function parseValue(value: Datum): ReadResult {
  if (isVector(value)) return value.length === 0 ? null : value.map(toJson);
  return value === null ? null : toJson(value);
}

/** The reads of one key, or of all keys. */
export function listReads({ returned }: RawTransaction, key?: string): readonly RawRead[] {
  const reads: RawRead[] = [];
  for (const [index, step] of returned.entries()) {
    const isWantedKey = key === undefined || step.key === key;
    if (step.f !== "r" || !isWantedKey) continue;
    const hasSameKey = (other: RawStep) => other.key === step.key;
    const before = returned.slice(0, index).filter(hasSameKey);
    const after = returned.slice(index + 1).filter(hasSameKey);
    reads.push({ key: step.key, result: step.value, before, after });
  }
  return reads;
}

/** The values that the steps write to a key, in order. */
export function listWrites(steps: readonly RawStep[], key: string): readonly string[] {
  return steps.filter((step) => step.f !== "r" && step.key === key).map(({ value }) => String(value));
}

export function listElements(result: ReadResult): readonly string[] {
  return typeof result === "string" ? [result] : (result ?? []);
}

/** Whether the client asked for the write, whatever became of it. */
export function writes(txn: RawTransaction, key: string, value: string): boolean {
  return listWrites(txn.requested, key).includes(value);
}

export function listWriters(raw: RawTrace, key: string, value: string): readonly RawTransaction[] {
  return listTransactions(raw).filter((txn) => writes(txn, key, value));
}

export function sees(txn: RawTransaction, key: string, value: string): boolean {
  return listReads(txn, key).some(({ result }) => listElements(result).includes(value));
}
