/**
 * A *recovery probe* checks whether the nodes have recovered from the faults, so that the recovery period can
 * end early. A workload has a probe only if Maelstrom's test has no recovery period. Otherwise, ending early
 * could hide a late crash that Maelstrom would see.
 *
 * A probe changes no state that a checker reads. When in doubt, make a probe strict. A strict probe only
 * costs time, but a lax probe ends the recovery too early and fails a slow, correct node.
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import { echo, type Json, linKvWorkload, message, RpcError, uniqueIds } from "@gossip-glomers/protocol";
import type { RecoveryProbe } from "@gossip-glomers/simulator/workloads";
import { itemsOf, type Operation } from "@gossip-glomers/trace";
import { splitIntoChunks } from "./final-phase.ts";
import { listMainKeys } from "./final-transactions.ts";

/** The default maximum transaction length. */
const KEYS_PER_TRANSACTION = 4;

/** A transaction of either workload. */
const transaction = message<{ txn: Json }, { txn: Json }>("txn");

export const probeEcho: RecoveryProbe = async (askAll) =>
  (await askAll(({ call }) => call(echo.echo, { echo: "Please echo early" }))) !== null;

export const probeUniqueIds: RecoveryProbe = async (askAll) =>
  (await askAll(({ call }) => call(uniqueIds.generate, {}))) !== null;

/**
 * Every node must reply to a read of the newest key, and some node must serve it. The others may be followers
 * or shards, which refuse.
 */
export const probeLinKv: RecoveryProbe = async (askAll, history) => {
  const key = Number(itemsOf(history.findLast(({ type }) => type === "invoke")?.value)?.[0] ?? 0);
  const areServed = await askAll(async ({ call }) => {
    try {
      await call(linKvWorkload.read, { key });
      return true;
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      return error.codeName === "key-does-not-exist";
    }
  });
  return areServed?.includes(true) === true;
};

/**
 * Caches the keys of the main phase, because the probe runs repeatedly while replicas disagree. Probing
 * starts after the main phase, so the keys no longer change.
 */
const keysByHistory = new WeakMap<readonly Operation[], readonly number[]>();

/**
 * All nodes must agree on every key. We check the newest keys first, because they are the likeliest to
 * differ.
 */
export const probeTransactions: RecoveryProbe = async (askAll, history) => {
  const keys = keysByHistory.getOrInsertComputed(history, () => listMainKeys(history).map(Number).reverse());
  for (const chunk of splitIntoChunks(keys, KEYS_PER_TRANSACTION)) {
    const txn = chunk.map((key) => ["r", key, null] as const);
    const reads = await askAll(async ({ call }) => (await call(transaction, { txn })).reply.txn);
    if (reads === null || !reads.every((read) => isSameDatum(read, reads[0] ?? null))) return false;
  }
  return true;
};
