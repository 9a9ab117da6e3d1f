/** Finds the service calls that store a counter's value in a key-value service. */
import { isSameDatum } from "@gossip-glomers/checkers";
import { perRun, type Run } from "@gossip-glomers/trace";
import { identifyServiceKey, listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";

/** Returns the number that the call read or stored. A missing key counts as 0. */
export function getStoredNumber(call: ServiceCall | undefined): number {
  return Number(call?.value ?? 0);
}

/** Whether the cas leaves the value unchanged. Nodes use this to validate a read. */
export function isNoOpCas({ type, from, value }: ServiceCall): boolean {
  return type === "cas" && isSameDatum(from, value);
}

/**
 * Lists the writes and cas requests with integer values, including failed ones, in execution order. Skips
 * keys that no node reads: they are not part of the total, and may be written only to force fresh reads from
 * seq-kv.
 */
export const listCounterUpdates: (run: Run) => readonly ServiceCall[] = perRun((run) => {
  const calls = listServiceCalls(run).filter(({ value }) => Number.isInteger(value));
  const readKeys = new Set(calls.filter(({ type }) => type === "read").map(identifyServiceKey));
  return calls.filter((call) => call.type !== "read" && readKeys.has(identifyServiceKey(call)));
});
