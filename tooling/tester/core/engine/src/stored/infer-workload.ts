/** Infers the workload from the operations, for histories that do not record it. */

import { isAskedAgain } from "@gossip-glomers/checkers";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { type DatumRecord, isRecord, itemsOf, type Operation, wireJson } from "@gossip-glomers/trace";
import { maelstromWorkloads } from "../workloads/maelstrom.ts";
import { workloadNames } from "../workloads/names.ts";

/**
 * Returns the only workload that fits a history. Returns null if none fits, or if several do, as for a
 * history that has only reads.
 *
 * @param results - the stored results, whose fields may settle an ambiguous history
 */
export function inferWorkload(
  history: readonly Operation[],
  results: DatumRecord | null,
): WorkloadName | null {
  const clientOps = history.filter((op) => op.process !== "nemesis" && !isAskedAgain(op));
  const txnWorkload = inferTxnWorkload(clientOps);
  if (txnWorkload !== null) return txnWorkload;

  const functions = [...new Set(clientOps.map(({ f }) => f))];
  const candidates = workloadNames.filter((name) =>
    functions.every((f) => maelstromWorkloads[name].functions.includes(f)),
  );
  if (functions.includes("add") && candidates.includes("g-set")) return inferSetOrCounter(clientOps, results);
  const [workload] = candidates;
  if (workload === undefined || candidates.length > 1) return null;
  return workload === "lin-kv" && clientOps.some(isCollectionRead) ? null : workload;
}

/** Infers the workload from the first `append` or `w` micro-operation. Kafka uses neither name. */
function inferTxnWorkload(ops: readonly Operation[]): WorkloadName | null {
  for (const { value } of ops) {
    for (const microOp of itemsOf(value) ?? []) {
      const items = itemsOf(microOp);
      const f = items?.length === 3 ? wireJson(items[0] ?? null) : null;
      if (f === "append") return "txn-list-append";
      if (f === "w") return "txn-rw-register";
    }
  }
  return null;
}

/**
 * Whether a read returns a collection. Some tests write rows and read a whole table, and we must not mistake
 * them for register tests. Two-item values do not count, because they may be `[key value]`.
 */
function isCollectionRead({ f, value }: Operation): boolean {
  if (f !== "read") return false;
  const items = itemsOf(value);
  return value instanceof Set || (items !== null && items.length !== 2);
}

/**
 * Distinguishes a set from a counter, since both use `add` and `read`. Both counter workloads use the same
 * check.
 */
function inferSetOrCounter(ops: readonly Operation[], results: DatumRecord | null): WorkloadName | null {
  const hasDecrement = ops.some(({ f, value }) => f === "add" && typeof value === "number" && value < 0);
  const counter = hasDecrement ? "pn-counter" : "g-counter";
  const read = ops.find(({ type, f }) => type === "ok" && f === "read");
  if (read !== undefined)
    return read.value instanceof Set || itemsOf(read.value) !== null ? "g-set" : counter;

  // No read succeeded. Identify the checker from the fields of the stored result instead.
  const stored = isRecord(results?.workload) ? results.workload : {};
  if (stored["attempt-count"] !== undefined) return "g-set";
  return stored.acceptable === undefined ? null : counter;
}
