/**
 * Checks the lessons' rules for transactions on registers.
 *
 * Both checks consider only reads that return null. Such a read misses every write to its key, so it proves a
 * violation in whatever order the nodes apply concurrent writes.
 */
import type { Run } from "@gossip-glomers/checkers";
import {
  type Datum,
  findPartitions,
  isVector,
  Keyword,
  type Nanoseconds,
  type Operation,
} from "@gossip-glomers/history";
import type { LimitExplanation } from "../lessons/grading.ts";

interface Access {
  readonly key: Datum;
  readonly value: Datum;
}

/** An acknowledged transaction. */
interface Transaction {
  readonly node: string;
  readonly invokedAt: Nanoseconds;
  readonly completedAt: Nanoseconds;
  readonly reads: readonly Access[];
  readonly writes: readonly Access[];
}

const VISIBILITY_DEADLINE_NS: Nanoseconds = 1e9;

/** Finds a read of null from a key that had been written more than a second before. */
export function findMissedWrite(run: Run, nodes: readonly string[]): LimitExplanation | null {
  const partitions = findPartitions(run, nodes);
  const hadTimeToReplicate = ({ invokedAt, completedAt }: Transaction): boolean =>
    partitions.every(({ from, to }) => to < invokedAt || from > completedAt + VISIBILITY_DEADLINE_NS);

  // The transactions are in order of completion, so these are the oldest writes.
  const firstWriterByKey = new Map<Datum, Transaction>();
  for (const txn of listTransactions(run)) {
    for (const { key, value } of txn.reads) {
      const writer = firstWriterByKey.get(key);
      if (value !== null || writer === undefined) continue;
      const ageNs = txn.invokedAt - writer.completedAt;
      if (ageNs <= VISIBILITY_DEADLINE_NS) continue;
      return {
        headline: `${txn.node} showed nothing in key ${key}, ${(ageNs / 1e9).toFixed(1)} s after ${writer.node} had acknowledged a write to it.`,
        because:
          txn.node === writer.node
            ? "Does the node keep a transaction's writes after it has answered?"
            : `The network was whole for a second after that write. Does ${writer.node} send it, and does ${txn.node} store it?`,
      };
    }
    if (!hadTimeToReplicate(txn)) continue;
    for (const { key } of txn.writes) {
      if (!firstWriterByKey.has(key)) firstWriterByKey.set(key, txn);
    }
  }
  return null;
}

/** Finds a fractured read (Bailis et al. 2014): a transaction sees one write of another, but misses a second. */
export function findFracturedRead(run: Run): LimitExplanation | null {
  const transactions = listTransactions(run);
  // The workload never writes the same value to a key twice, so a value identifies its writer.
  const writerByVersion = new Map<string, Transaction>();
  for (const txn of transactions) {
    for (const { key, value } of txn.writes) writerByVersion.set(`${key} ${value}`, txn);
  }
  for (const reader of transactions) {
    const emptyKeys = reader.reads.filter(({ value }) => value === null).map(({ key }) => key);
    for (const seen of reader.reads) {
      const writer = writerByVersion.get(`${seen.key} ${seen.value}`);
      if (writer === undefined || writer === reader) continue;
      const missed = writer.writes.find(({ key }) => emptyKeys.includes(key));
      if (missed === undefined) continue;
      return {
        headline: `${reader.node} showed half a transaction: key ${seen.key} with ${seen.value}, but key ${missed.key} without ${missed.value}.`,
        because: `One transaction on ${writer.node} wrote both. Do all its writes travel in one message, and are they stored in one step?`,
      };
    }
  }
  return null;
}

function listTransactions({ history, operationEvents }: Run): readonly Transaction[] {
  const invocationTimes = new Map<Operation["process"], Nanoseconds>();
  const transactions: Transaction[] = [];
  for (const { type, process, time, index, value } of history) {
    if (type === "invoke") invocationTimes.set(process, time);
    const node = operationEvents.get(index)?.node;
    if (type !== "ok" || node === undefined) continue;
    const invokedAt = invocationTimes.get(process) ?? time;
    const reads = listAccesses(value, "r");
    const writes = listAccesses(value, "w");
    transactions.push({ node, invokedAt, completedAt: time, reads, writes });
  }
  return transactions;
}

function listAccesses(txn: Datum, kind: "r" | "w"): readonly Access[] {
  const microOps = isVector(txn) ? txn.filter(isVector) : [];
  return microOps
    .filter(([f]) => f instanceof Keyword && f.name === kind)
    .map(([, key = null, value = null]) => ({ key, value }));
}
