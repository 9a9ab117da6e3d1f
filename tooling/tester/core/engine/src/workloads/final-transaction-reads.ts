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
import { type FinalOptions, type FinalRequest, mapNodes, toCluster } from "./final-phase.ts";

/**
 * A client adds a write after this many stale reads. That gives replication about two seconds, and leaves
 * most of the deadline for the clients to write one at a time.
 */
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
 * Returns the read requests of each node's first client.
 *
 * @param history - keeps growing while the stage runs
 */
export function listReads(
  { keysByTransaction, write, spareKey }: ReadPlan,
  options: FinalOptions,
  history: readonly Operation[],
): readonly (readonly FinalRequest[])[] {
  const stageStart = history.length;
  const getFindOmission = lazily(() => inspectFinalReads(history, toCluster(options)));

  function hasWrite({ value }: Operation): boolean {
    return (itemsOf(value) ?? []).some((step) => itemsOf(step)?.[1] === spareKey);
  }

  /** Whether no transaction with an added write is in flight, and none has returned stale data. */
  function mayWrite(): boolean {
    return pairCalls(history.slice(stageStart)).every(({ invocation, completion }) => {
      if (!hasWrite(invocation)) return true;
      if (completion === null) return false;
      return completion.type !== "ok" || getFindOmission()({ invocation, completion }) === undefined;
    });
  }

  function createRead(keys: readonly Datum[]): FinalRequest {
    return (attempts) => {
      const steps: Datum[] = keys.map((key) => [keyword("r"), key, null]);
      // A successful attempt is retried only if it returned stale data.
      const staleCount = attempts.filter(({ completion }) => completion.type === "ok").length;
      if (staleCount >= STALE_READS_BEFORE_WRITE && options.maxTxnLength > 1 && mayWrite()) {
        // The history's length is a unique value, and checkers identify a write by its value.
        steps.push([keyword(write), spareKey, history.length]);
      }
      return { f: "txn", value: steps };
    };
  }

  const reads = keysByTransaction.map(createRead);
  return mapNodes(options, () => reads);
}
