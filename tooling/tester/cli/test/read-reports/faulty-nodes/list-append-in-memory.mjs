/**
 * Faulty list-append nodes that keep their data in memory. To add one, see `index.mjs`, and
 * `txn-helpers.mjs` for the fields of messages.
 */
import { forwardError, message, RpcError } from "@gossip-glomers/protocol";
import { sendToPeers, sleep, TXN_CONFLICT } from "./helpers.mjs";
import {
  applyTxn,
  applyWrites,
  completeReadsFrom,
  isReadOnly,
  listDistinctKeys,
  listWrites,
  REPLICATE_WRITES,
  serveListAppend,
} from "./txn-helpers.mjs";

const STORE_LISTS = message("sync");
const FORWARD = message("pass");
const FETCH = message("fetch");

const LEADER = "n0";

/** Applies a transaction, and sends its appends to every peer once. */
function applyAndReplicate(node, db, txn) {
  const result = applyTxn(db, txn);
  sendToPeers(node, REPLICATE_WRITES, { writes: listWrites(txn) });
  return result;
}

/** Returns the part of `db` that the transaction appends to. */
function pickWrittenLists(db, txn) {
  return Object.fromEntries(listWrites(txn).map(([key]) => [key, db[key]]));
}

export const inMemoryListBugs = {
  "replicates appends in no agreed order": (node) => {
    const db = {};
    serveListAppend(node, (txn) => applyAndReplicate(node, db, txn));
    node.on(REPLICATE_WRITES, ({ writes }) => applyWrites(db, "append", writes));
  },

  "overwrites its peers' lists with its own": (node) => {
    const db = {};
    serveListAppend(node, (txn) => {
      const result = applyTxn(db, txn);
      if (!isReadOnly(txn)) sendToPeers(node, STORE_LISTS, { lists: pickWrittenLists(db, txn) });
      return result;
    });
    node.on(STORE_LISTS, ({ lists }) => {
      Object.assign(db, lists);
    });
  },

  "does not read its own appends": (node) => {
    const db = {};
    serveListAppend(node, (txn) => {
      const snapshot = { ...db };
      applyTxn(db, txn);
      return completeReadsFrom(snapshot, txn);
    });
  },

  "never replicates": (node) => {
    const db = {};
    serveListAppend(node, (txn) => applyTxn(db, txn));
  },

  "waits between copying its database and writing the copy back": (node) => {
    let db = {};
    serveListAppend(node, async (txn) => {
      const copy = { ...db };
      const result = applyTxn(copy, txn);
      await sleep(node, 8);
      db = copy;
      return result;
    });
  },

  "serves read-only transactions from asynchronous followers": (node) => {
    const db = {};
    serveListAppend(node, async (txn) => {
      if (isReadOnly(txn)) return applyTxn(db, txn);
      if (node.id === LEADER) return applyAndReplicate(node, db, txn);
      const reply = await node.rpc(LEADER, FORWARD, { txn }).catch(forwardError);
      return reply.txn;
    });
    node.on(FORWARD, ({ txn }) => ({ txn: applyAndReplicate(node, db, txn) }));
    node.on(REPLICATE_WRITES, ({ writes }) => applyWrites(db, "append", writes));
  },

  "aborts every seventh transaction without rolling it back": (node) => {
    const db = {};
    let txnCount = 0;
    serveListAppend(node, (txn) => {
      const result = applyTxn(db, txn);
      txnCount += 1;
      if (txnCount % 7 === 0) throw new RpcError(TXN_CONFLICT, "conflict");
      return result;
    });
  },

  "starts a new list with each append": (node) => {
    const db = {};
    serveListAppend(node, (txn) =>
      txn.map(([f, key, value]) => {
        if (f === "r") return [f, key, db[key] ?? null];
        db[key] = [value];
        return [f, key, value];
      }),
    );
  },

  "updates the leader's lists under a lock that is only local": (node) => {
    const db = {};
    const lockWaiters = [];
    let isLocked = false;
    node.on(FETCH, ({ key }) => ({ value: db[key] ?? [] }));
    node.on(STORE_LISTS, ({ lists }) => {
      Object.assign(db, lists);
    });
    serveListAppend(node, async (txn) => {
      while (isLocked) await new Promise((resolve) => lockWaiters.push(resolve));
      isLocked = true;
      const isLeader = node.id === LEADER;
      const result = [];
      for (const [f, key, value] of txn) {
        const list = isLeader ? (db[key] ?? []) : (await node.rpc(LEADER, FETCH, { key })).value;
        result.push([f, key, f === "r" ? list : value]);
        if (f === "r") continue;
        if (isLeader) db[key] = [...list, value];
        else node.send(LEADER, STORE_LISTS, { lists: { [key]: [...list, value] } });
      }
      // A second bug: a failed RPC skips this, and the lock is never released.
      isLocked = false;
      const wakeNextWaiter = lockWaiters.shift();
      wakeNextWaiter?.();
      return result;
    });
  },

  "retries a forwarded transaction without deduplication": (node) => {
    const db = {};
    node.on(FORWARD, async ({ txn }) => {
      await sleep(node, 10);
      return { txn: applyTxn(db, txn) };
    });
    serveListAppend(node, async (txn) => {
      if (node.id === LEADER) return applyTxn(db, txn);
      for (;;) {
        try {
          const reply = await node.rpc(LEADER, FORWARD, { txn }, { timeoutMs: 40 });
          return reply.txn;
        } catch (error) {
          if (!(error instanceof RpcError)) throw error;
        }
      }
    });
  },

  // A list's length serves as its version.
  "validates only its write set": (node) => {
    const db = {};
    node.on(FETCH, ({ keys }) => ({ found: keys.map((key) => db[key] ?? []) }));
    node.on(STORE_LISTS, ({ lists }) => {
      const isNew = Object.entries(lists).every(([key, list]) => list.length > (db[key]?.length ?? 0));
      if (isNew) Object.assign(db, lists);
      return { isNew };
    });
    serveListAppend(node, async (txn) => {
      const keys = listDistinctKeys(txn);
      for (;;) {
        const { found } = await node.rpc(LEADER, FETCH, { keys });
        const copy = Object.fromEntries(keys.map((key, index) => [key, found[index]]));
        const result = applyTxn(copy, txn);
        const { isNew } = await node.rpc(LEADER, STORE_LISTS, { lists: pickWrittenLists(copy, txn) });
        if (isNew) return result;
      }
    });
  },

  "stores keys as strings and looks them up as numbers": (node) => {
    const lists = new Map();
    serveListAppend(node, (txn) =>
      txn.map(([f, key, value]) => {
        if (f === "r") return [f, key, lists.get(key) ?? null];
        const list = lists.get(String(key)) ?? [];
        lists.set(String(key), [...list, value]);
        return [f, key, value];
      }),
    );
  },

  "forwards each micro-operation as its own transaction": (node) => {
    const db = {};
    node.on(FORWARD, ({ txn }) => ({ txn: applyTxn(db, txn) }));
    serveListAppend(node, async (txn) => {
      if (node.id === LEADER) return applyTxn(db, txn);
      const result = [];
      for (const op of txn) {
        const reply = await node.rpc(LEADER, FORWARD, { txn: [op] });
        result.push(...reply.txn);
      }
      return result;
    });
  },
};
