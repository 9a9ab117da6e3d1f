/** The workloads `txn-list-append` and `txn-rw-register` (MAELSTROM.md 10.8). */

import { txnListAppend, txnRwRegister } from "@gossip-glomers/protocol";
import { type Connection, type Generator, unfold, type Workload } from "@gossip-glomers/simulator/workloads";
import { type Datum, isVector, Keyword, keyword } from "@gossip-glomers/trace";
import { createKeyPool, DEFAULT_KEY_COUNT, drawAccess } from "./key-pool.ts";
import type { WorkloadOptions } from "./workload-options.ts";

export type TransactionOptions = Pick<WorkloadOptions, "keyCount" | "maxTxnLength" | "maxWritesPerKey">;

/** A micro-operation in a request. `Write` is the workload's name for a write: `append` or `w`. */
type RequestedOp<Write> = readonly ["r", number, null] | readonly [Write, number, number];

/** A micro-operation in a reply. */
type CompletedOp = readonly [f: string, key: Datum, value: Datum];

/** Sends a transaction to the client's node, and returns the micro-operations of the reply. */
type SendTransaction<Write> = (
  connection: Connection,
  txn: readonly RequestedOp<Write>[],
) => Promise<readonly CompletedOp[] | null>;

export function createListAppendWorkload(options: TransactionOptions): Workload {
  return createTransactionWorkload("txn-list-append", "append", options, async ({ call }, txn) => {
    const { reply } = await call(txnListAppend.txn, { txn });
    return reply.txn;
  });
}

export function createRwRegisterWorkload(options: TransactionOptions): Workload {
  return createTransactionWorkload("txn-rw-register", "w", options, async ({ call }, txn) => {
    const { reply } = await call(txnRwRegister.txn, { txn });
    return reply.txn;
  });
}

function createTransactionWorkload<const Write extends string>(
  name: string,
  write: Write,
  options: TransactionOptions,
  send: SendTransaction<Write>,
): Workload {
  return {
    name,
    reusableClients: true,
    errors: { kind: "standard", idempotent: new Set() },
    client: (connection) => ({
      async invoke(invocation) {
        const completed = (await send(connection, toRequestedOps(invocation.value, write))) ?? [];
        return { type: "ok", value: completed.map(([f, key, value]) => [keyword(f), key, value]) };
      },
    }),
    generator: () => generateTransactions(write, options),
  };
}

/** Generates transactions of 1 to `maxTxnLength` micro-operations, such as `[[:r 3 nil] [:append 3 2]]`. */
function generateTransactions(write: string, options: TransactionOptions): Generator {
  const { keyCount, maxTxnLength, maxWritesPerKey } = options;
  return unfold(createKeyPool(keyCount ?? DEFAULT_KEY_COUNT), (initialPool, { random }) => {
    const length = 1 + random.integer(maxTxnLength);
    const ops: Datum[] = [];
    let pool = initialPool;
    while (ops.length < length) {
      const drawn = drawAccess(pool, maxWritesPerKey, random);
      const { key, value } = drawn.access;
      ops.push([keyword(value === null ? "r" : write), key, value]);
      pool = drawn.pool;
    }
    return [{ f: "txn", value: ops }, pool];
  });
}

function toRequestedOps<Write>(txn: Datum, write: Write): readonly RequestedOp<Write>[] {
  if (!isVector(txn)) throw new TypeError("transactions: the value is not a list; this is a bug");
  return txn.map((op) => {
    const [f, key, value] = isVector(op) ? op : [];
    if (f instanceof Keyword && typeof key === "number") {
      if (value === null) return ["r", key, null];
      if (typeof value === "number") return [write, key, value];
    }
    throw new TypeError("transactions: a micro-operation is not [f key value]; this is a bug");
  });
}
