/** Faulty list-append nodes that keep their data in key-value services. To add one, see `index.mjs`. */
import { RpcError } from "@gossip-glomers/protocol";
import { compareAndSet, ignore, readOrDefault, TXN_CONFLICT, WRITE } from "./helpers.mjs";
import {
  applyTxn,
  isCasFailure,
  isReadOnly,
  listDistinctKeys,
  listWrites,
  serveListAppend,
  tryCompareAndSet,
} from "./txn-helpers.mjs";

/** Most of these nodes store the whole database under this one key. */
const DB_KEY = "db";

function readDb(node, service) {
  return readOrDefault(node, service, DB_KEY, {});
}

/** Applies a transaction to a copy of `db`. Returns its result, and the compare-and-set that commits it. */
function prepareCommit(db, txn) {
  const updated = structuredClone(db);
  const result = applyTxn(updated, txn);
  return { result, change: { key: DB_KEY, from: db, to: updated } };
}

/** Calls `attempt` again for as long as it throws because a compare-and-set failed. */
async function retryOnCasFailure(attempt) {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isCasFailure(error)) throw error;
    }
  }
}

export const serviceListBugs = {
  "overwrites the database in lin-kv without compare-and-set": (node) => {
    serveListAppend(node, async (txn) => {
      const db = await readDb(node, "lin-kv");
      const result = applyTxn(db, txn);
      if (!isReadOnly(txn)) await node.rpc("lin-kv", WRITE, { key: DB_KEY, value: db });
      return result;
    });
  },

  "ignores a failed compare-and-set": (node) => {
    serveListAppend(node, async (txn) => {
      const db = await readDb(node, "lin-kv");
      const { result, change } = prepareCommit(db, txn);
      await tryCompareAndSet(node, change);
      return result;
    });
  },

  "commits each micro-operation separately": (node) => {
    const commitOp = async ([f, key, value]) => {
      const storageKey = `k${key}`;
      const list = await readOrDefault(node, "lin-kv", storageKey, []);
      if (f === "r") return [f, key, list];
      await compareAndSet(node, "lin-kv", { key: storageKey, from: list, to: [...list, value] });
      return [f, key, value];
    };
    serveListAppend(node, async (txn) => {
      const result = [];
      for (const op of txn) result.push(await retryOnCasFailure(() => commitOp(op)));
      return result;
    });
  },

  "reads a stale database from seq-kv": (node) => {
    serveListAppend(node, (txn) =>
      retryOnCasFailure(async () => {
        const db = await readDb(node, "seq-kv");
        const { result, change } = prepareCommit(db, txn);
        if (!isReadOnly(txn)) await compareAndSet(node, "seq-kv", change);
        return result;
      }),
    );
  },

  // Each version of a list is immutable and has a name. lin-kv maps each key to its current name.
  "takes a list that lww-kv does not have yet for an empty one": (node) => {
    let versionCount = 0;
    const attemptTxn = async (txn) => {
      const oldNames = await readOrDefault(node, "lin-kv", "names", {});
      const db = {};
      for (const [, key] of txn) {
        if (oldNames[key] !== undefined) db[key] = await readOrDefault(node, "lww-kv", oldNames[key], []);
      }
      const result = applyTxn(db, txn);
      if (isReadOnly(txn)) return result;

      const newNames = { ...oldNames };
      for (const [key] of listWrites(txn)) {
        newNames[key] = `${node.id}:${versionCount}`;
        versionCount += 1;
        await node.rpc("lww-kv", WRITE, { key: newNames[key], value: db[key] });
      }
      await compareAndSet(node, "lin-kv", { key: "names", from: oldNames, to: newNames });
      return result;
    };
    serveListAppend(node, (txn) => retryOnCasFailure(() => attemptTxn(txn)));
  },

  "serves read-only transactions from a cache": (node) => {
    let cachedDb = {};
    serveListAppend(node, (txn) => {
      if (isReadOnly(txn)) return applyTxn(cachedDb, txn);
      return retryOnCasFailure(async () => {
        const db = await readDb(node, "lin-kv");
        const { result, change } = prepareCommit(db, txn);
        await compareAndSet(node, "lin-kv", change);
        cachedDb = change.to;
        return result;
      });
    });
  },

  "retries a compare-and-set without executing the transaction again": (node) => {
    serveListAppend(node, async (txn) => {
      const db = await readDb(node, "lin-kv");
      const result = applyTxn(db, txn);
      for (;;) {
        const current = await readDb(node, "lin-kv");
        if (await tryCompareAndSet(node, { key: DB_KEY, from: current, to: db })) return result;
      }
    });
  },

  "replies with the reads of its first attempt": (node) => {
    serveListAppend(node, async (txn) => {
      let firstResult;
      for (;;) {
        const json = await readOrDefault(node, "lin-kv", DB_KEY, "{}");
        const db = JSON.parse(json);
        const result = applyTxn(db, txn);
        firstResult ??= result;
        if (await tryCompareAndSet(node, { key: DB_KEY, from: json, to: JSON.stringify(db) })) {
          return firstResult;
        }
      }
    });
  },

  "reports a compare-and-set that timed out as aborted": (node) => {
    serveListAppend(node, async (txn) => {
      for (;;) {
        const db = await readDb(node, "lin-kv");
        const { result, change } = prepareCommit(db, txn);
        try {
          await compareAndSet(node, "lin-kv", change, { timeoutMs: 12 });
          return result;
        } catch (error) {
          if (!isCasFailure(error)) throw new RpcError(TXN_CONFLICT, "too slow");
        }
      }
    });
  },

  "commits key by key, and restarts without rolling back": (node) => {
    const toStorageKey = (key) => `list-${key}`;
    serveListAppend(node, async (txn) => {
      const keys = listDistinctKeys(txn);
      for (;;) {
        const before = {};
        for (const key of keys) before[key] = await readOrDefault(node, "lin-kv", toStorageKey(key), []);
        const after = { ...before };
        const result = applyTxn(after, txn);

        let isCommitted = true;
        for (const key of keys) {
          if (after[key] === before[key]) continue;
          const change = { key: toStorageKey(key), from: before[key], to: after[key] };
          isCommitted = await tryCompareAndSet(node, change);
          if (!isCommitted) break;
        }
        if (isCommitted) return result;
      }
    });
  },

  "replies without waiting for its compare-and-set": (node) => {
    serveListAppend(node, async (txn) => {
      const db = await readDb(node, "lin-kv");
      const { result, change } = prepareCommit(db, txn);
      tryCompareAndSet(node, change).catch(ignore);
      return result;
    });
  },
};
