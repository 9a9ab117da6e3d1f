/**
 * The anomalies of list-append within a single transaction: `internal` and `future-read` (MAELSTROM.md 15.3).
 */
import { type Datum, isVector } from "@gossip-glomers/trace";
import type { Identity } from "../../../datum/identity.ts";
import { isWrite, listFutureReads, type Transaction } from "../../transaction.ts";
import { type Anomalies, type AnomalyCase, addCases, ELLIPSIS, readCase } from "../witness.ts";
import { isPrefix } from "./key-history.ts";

/** The value that the next read of a key must return, given the earlier steps of its transaction. */
interface Expectation {
  /** Null after a read of nil, because Elle then treats the list as unknown. */
  readonly elements: Datum[] | null;
  /** Whether `elements` is the whole list. Before the first read, only the appended suffix is known. */
  readonly isWholeList: boolean;
}

/** Adds at most one case of each kind for each committed transaction. */
export function addInternalAnomalies(transactions: readonly Transaction[], anomalies: Anomalies): void {
  for (const transaction of transactions) {
    if (transaction.status !== "ok" || transaction.steps.length < 2) continue;
    addCases(anomalies, "internal", findInconsistentRead(transaction));
    addCases(anomalies, "future-read", findFutureRead(transaction));
  }
}

function findInconsistentRead(reader: Transaction): readonly AnomalyCase[] {
  const expectations = new Map<Identity, Expectation>();
  for (const step of reader.steps) {
    const expectation = expectations.get(step.keyIdentity);
    if (isWrite(step)) {
      const elements = expectation?.elements ?? [];
      elements.push(step.value);
      expectations.set(step.keyIdentity, { elements, isWholeList: expectation?.isWholeList ?? false });
      continue;
    }
    if (expectation !== undefined && expectation.elements !== null) {
      const { elements, isWholeList } = expectation;
      const isExpected = isWholeList ? equals(step.value, elements) : endsWith(step.value, elements);
      if (!isExpected) {
        const expected = isWholeList ? elements : [ELLIPSIS, ...elements];
        return [readCase({ kind: "internal", reader, step }, { expected })];
      }
    }
    const elements = isVector(step.value) ? [...step.value] : null;
    expectations.set(step.keyIdentity, { elements, isWholeList: true });
  }
  return [];
}

/** Distinguishes nil from the empty list, which Elle does only in this check. */
function equals(value: Datum, elements: readonly Datum[]): boolean {
  return isVector(value) && value.length === elements.length && isPrefix(value, elements);
}

function endsWith(value: Datum, elements: readonly Datum[]): boolean {
  return isVector(value) && isPrefix(elements, value.slice(-elements.length));
}

/** Finds the first append whose element an earlier read of its transaction contains. */
function findFutureRead(reader: Transaction): readonly AnomalyCase[] {
  const [first] = listFutureReads(reader.steps).toSorted((a, b) => a.writePosition - b.writePosition);
  if (first === undefined) return [];
  const { read: step, write } = first;
  return [readCase({ kind: "internal", reader, step }, { element: write.value })];
}
