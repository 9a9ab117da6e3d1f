/** Infers a bank's initial total from its reads, because a history does not record it. */
import { toJson } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/trace";

export interface InferredTotal {
  readonly total: number;
  /** The number of reads with this total. */
  readonly agreeingCount: number;
  readonly readCount: number;
  /** Whether only the reads before the first transfer were considered. */
  readonly isBeforeTransfers: boolean;
}

/**
 * Returns the most frequent total, breaking ties by the earliest read. If any reads ended before the first
 * transfer began, only those are used, because a faulty transfer cannot have affected them.
 *
 * @returns null if no read has balances
 */
export function inferTotal(history: readonly Operation[]): InferredTotal | null {
  const firstTransfer = history.findIndex(({ f }) => f === "transfer");
  const initialTotals = firstTransfer < 0 ? [] : listTotals(history.slice(0, firstTransfer));
  const isBeforeTransfers = initialTotals.length > 0;
  const totals = isBeforeTransfers ? initialTotals : listTotals(history);
  let best: InferredTotal | null = null;
  for (const [total, agreeing] of Map.groupBy(totals, (each) => each)) {
    if (best !== null && agreeing.length <= best.agreeingCount) continue;
    best = { total, agreeingCount: agreeing.length, readCount: totals.length, isBeforeTransfers };
  }
  return best;
}

/** Leaves out the reads without accounts or with a missing balance, which say nothing about the total. */
function listTotals(history: readonly Operation[]): readonly number[] {
  const totals: number[] = [];
  for (const { type, f, value } of history) {
    if (type !== "ok" || f !== "read") continue;
    const json = toJson(value);
    const balances = typeof json === "object" && json !== null ? Object.values(json) : [];
    const amounts = balances.filter((balance) => typeof balance === "number");
    if (amounts.length === 0 || amounts.length < balances.length) continue;
    totals.push(amounts.reduce((sum, amount) => sum + amount, 0));
  }
  return totals;
}
