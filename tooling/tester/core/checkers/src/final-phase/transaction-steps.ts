/** Reads the micro-operations of a transaction in the history. */
import { type Datum, itemsOf, Keyword, type Operation } from "@gossip-glomers/trace";

export interface KeyAndValue {
  readonly key: Datum;
  readonly value: Datum;
}

export function listSteps({ value: txn }: Operation, kind: "read" | "write"): readonly KeyAndValue[] {
  const steps: KeyAndValue[] = [];
  for (const step of itemsOf(txn) ?? []) {
    const [f, key = null, value = null] = itemsOf(step) ?? [];
    const isRead = f instanceof Keyword && f.name === "r";
    if (isRead === (kind === "read")) steps.push({ key, value });
  }
  return steps;
}
