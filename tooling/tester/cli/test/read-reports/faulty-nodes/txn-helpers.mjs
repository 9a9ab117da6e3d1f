/**
 * The parts that the faulty transactional nodes share.
 *
 * A database (`db`) is a plain object from keys to lists or to register values. A transaction is a list of
 * micro-operations `[f, key, value]`, where `f` is "r", "w" or "append".
 *
 * Messages between nodes must carry clients' values in `writes`, a list of `[key, value]`, or in `lists`, an
 * object from keys to lists.
 */
import { message, RpcError, txnListAppend, txnRwRegister } from "@gossip-glomers/protocol";
import { compareAndSet, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from "./helpers.mjs";

export const REPLICATE_WRITES = message("tell");

/** `execute(txn)` returns the transaction with its reads filled in, and may be async. */
export function serveListAppend(node, execute) {
  node.serve(txnListAppend, { txn: async (body) => ({ txn: await execute(body.txn) }) });
}

/** Like `serveListAppend`, for registers. */
export function serveRwRegister(node, execute) {
  node.serve(txnRwRegister, { txn: async (body) => ({ txn: await execute(body.txn) }) });
}

/** Applies a micro-operation and returns it completed. Lists are never mutated, so `db` is cheap to copy. */
export function applyOp(db, [f, key, value]) {
  if (f === "r") return [f, key, db[key] ?? null];
  db[key] = f === "append" ? [...(db[key] ?? []), value] : value;
  return [f, key, value];
}

export function applyTxn(db, txn) {
  return txn.map((op) => applyOp(db, op));
}

/** Applies `[key, value]` pairs, where `f` is "w" or "append". */
export function applyWrites(db, f, writes) {
  for (const [key, value] of writes) applyOp(db, [f, key, value]);
}

/** Fills in the reads from `snapshot` and applies no write, so the transaction misses its own writes. */
export function completeReadsFrom(snapshot, txn) {
  return txn.map((op) => (isRead(op) ? applyOp(snapshot, op) : op));
}

function isRead([f]) {
  return f === "r";
}

export function isReadOnly(txn) {
  return txn.every(isRead);
}

/** Returns the writes and appends as `[key, value]` pairs. */
export function listWrites(txn) {
  return txn.filter((op) => !isRead(op)).map(([, key, value]) => [key, value]);
}

export function listDistinctKeys(txn) {
  return [...new Set(txn.map(([, key]) => key))];
}

/** Whether a compare-and-set definitely failed, as opposed to timing out. */
export function isCasFailure(error) {
  if (!(error instanceof RpcError)) return false;
  return error.code === PRECONDITION_FAILED || error.code === KEY_DOES_NOT_EXIST;
}

/** Sends `{ key, from, to }` to lin-kv as a compare-and-set, and returns whether it succeeded. */
export async function tryCompareAndSet(node, change) {
  try {
    await compareAndSet(node, "lin-kv", change);
    return true;
  } catch (error) {
    if (isCasFailure(error)) return false;
    throw error;
  }
}
