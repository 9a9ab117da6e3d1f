/**
 * The reads in the final phase of the transactional workloads.
 *
 * Even serializability lets a read-only transaction use an old snapshot, so a correct node may refresh its
 * snapshot only when it writes. If a read stays stale, its client therefore adds a write to the transaction.
 *
 * That write must not hide a node that sends its data only when it writes. So clients write one at a time,
 * and all stop once a transaction with a write has returned stale data too.
 */
import { inspectFinalReads } from "@gossip-glomers/checkers";
import { type Datum, itemsOf, keyword, lazily, type Operation, pairCalls } from "@gossip-glomers/trace";
import { type Ask, type FinalOptions, mapNodes, toCluster } from "./final-phase.ts";

/** Gives replication about two seconds, and leaves most of the deadline for the clients to take turns. */
const STALE_READS_BEFORE_WRITE = 10;

export interface ReadPlan {
  /** The keys that each transaction reads. */
  readonly keysByTransaction: readonly (readonly Datum[])[];
  /** The workload's name for a write: `append` or `w`. */
  readonly write: string;
  /** A key that no other transaction uses. */
  readonly spareKey: number;
}

/**
 * Returns the questions of each node's first client.
 *
 * @param history - keeps growing while the stage runs
 */
export function listReads(
  { keysByTransaction, write, spareKey }: ReadPlan,
  options: FinalOptions,
  history: readonly Operation[],
): readonly (readonly Ask[])[] {
  const stageStart = history.length;
  const getFindOmission = lazily(() => inspectFinalReads(history, toCluster(options)));
  const hasWrite = ({ value }: Operation) => itemsOf(value)?.some((step) => itemsOf(step)?.[1] === spareKey);
  const mayWrite = (): boolean =>
    pairCalls(history.slice(stageStart)).every(({ invocation, completion }) => {
      if (!hasWrite(invocation)) return true;
      if (completion === null) return false;
      return completion.type !== "ok" || getFindOmission()({ invocation, completion }) === undefined;
    });
  const asks = keysByTransaction.map(
    (keys): Ask =>
      (attempts) => {
        const steps: Datum[] = keys.map((key) => [keyword("r"), key, null]);
        const staleCount = attempts.filter(({ completion }) => completion.type === "ok").length;
        if (staleCount >= STALE_READS_BEFORE_WRITE && options.maxTxnLength > 1 && mayWrite()) {
          // The history's length is a unique value, and checkers identify a write by its value.
          steps.push([keyword(write), spareKey, history.length]);
        }
        return { f: "txn", value: steps };
      },
  );
  return mapNodes(options, () => asks);
}
