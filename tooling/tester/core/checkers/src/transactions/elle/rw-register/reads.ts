/**
 * Finds the rw-register anomalies that a single read can prove: G1a, G1b and `internal` (MAELSTROM.md 15.4).
 */
import { type Identity, identityOf, isSameDatum } from "../../../datum/identity.ts";
import { operationRecord } from "../../../datum/operation-record.ts";
import { isWrite, type MicroOperation, type Transaction } from "../../transaction.ts";
import { type Anomalies, type AnomalyCase, addCases, readCase } from "../witness.ts";
import type { RegisterHistory } from "./key-history.ts";

export function addReadAnomalies(
  transactions: readonly Transaction[],
  keys: ReadonlyMap<Identity, RegisterHistory>,
  anomalies: Anomalies,
): void {
  for (const reader of transactions) {
    if (reader.status !== "ok") continue;
    if (reader.steps.length > 1) addCases(anomalies, "internal", findInconsistentRead(reader));
    for (const step of reader.steps) {
      if (isWrite(step)) continue;
      const write = keys.get(step.keyIdentity)?.hiddenWrites.get(identityOf(step.value));
      if (write === undefined) continue;
      const { transaction: writer, operation, isFinal } = write;
      // If a read is both G1a and G1b, describe it as an aborted read, because that is the more basic fault.
      const isAborted = writer.status === "fail";
      const kind = isAborted ? "aborted-read" : "intermediate-read";
      const dirtyRead = readCase(
        { kind, reader, step, writer, value: step.value },
        { writer: operationRecord(operation) },
      );
      if (isAborted) addCases(anomalies, "G1a", [dirtyRead]);
      if (!isFinal && operation !== reader.completion) addCases(anomalies, "G1b", [dirtyRead]);
    }
  }
}

/** Finds the first read that differs from its transaction's previous read or write of the key. */
function findInconsistentRead(reader: Transaction): readonly AnomalyCase[] {
  const previousSteps = new Map<Identity, MicroOperation>();
  for (const step of reader.steps) {
    const previous = previousSteps.get(step.keyIdentity);
    previousSteps.set(step.keyIdentity, step);
    if (isWrite(step) || previous === undefined) continue;
    // Accept any read after a nil or false value. Elle 0.2.2 does too, because it treats those values as
    // unknown.
    if (previous.value === null || previous.value === false) continue;
    if (isSameDatum(previous.value, step.value)) continue;
    return [readCase({ kind: "internal", reader, step }, { expected: previous.value })];
  }
  return [];
}
