/**
 * Faulty transactional registers. To add one, see `index.mjs`, and `txn-helpers.mjs` for the fields of
 * messages.
 */
import { RpcError } from "@gossip-glomers/protocol";
import { everyAfterInit, readOrDefault, sendToPeers, sleep, TXN_CONFLICT, WRITE } from "./helpers.mjs";
import {
  applyOp,
  applyTxn,
  applyWrites,
  completeReadsFrom,
  listWrites,
  REPLICATE_WRITES,
  serveRwRegister,
  tryCompareAndSet,
} from "./txn-helpers.mjs";

export const rwRegisterBugs = {
  "interleaves the micro-operations of concurrent transactions": (node) => {
    const db = {};
    serveRwRegister(node, async (txn) => {
      const result = [];
      for (const op of txn) {
        result.push(applyOp(db, op));
        await sleep(node, 3);
      }
      return result;
    });
  },

  "reads from a snapshot up to 200 ms old": (node) => {
    const db = {};
    let snapshot = {};
    everyAfterInit(node, 200, () => {
      snapshot = { ...db };
    });
    serveRwRegister(node, (txn) => {
      applyTxn(db, txn);
      return completeReadsFrom(snapshot, txn);
    });
  },

  "overwrites registers in lin-kv without compare-and-set": (node) => {
    serveRwRegister(node, async (txn) => {
      const db = {};
      for (const [, key] of txn) db[key] = await readOrDefault(node, "lin-kv", key, null);
      const result = applyTxn(db, txn);
      for (const [key] of listWrites(txn)) await node.rpc("lin-kv", WRITE, { key, value: db[key] });
      return result;
    });
  },

  "misses its own writes, with the database in a JSON string": (node) => {
    serveRwRegister(node, async (txn) => {
      for (;;) {
        const json = await readOrDefault(node, "lin-kv", "db", "{}");
        const before = JSON.parse(json);
        const after = { ...before };
        applyTxn(after, txn);
        const change = { key: "db", from: json, to: JSON.stringify(after) };
        if (await tryCompareAndSet(node, change)) return completeReadsFrom(before, txn);
      }
    });
  },

  "replicates its writes before it decides to abort": (node) => {
    const db = {};
    let txnCount = 0;
    serveRwRegister(node, (txn) => {
      sendToPeers(node, REPLICATE_WRITES, { writes: listWrites(txn) });
      txnCount += 1;
      if (txnCount % 5 === 0) throw new RpcError(TXN_CONFLICT, "conflict");
      return applyTxn(db, txn);
    });
    node.on(REPLICATE_WRITES, ({ writes }) => applyWrites(db, "w", writes));
  },

  // After two writes to one key, the rollback ends on the value of the first.
  "applies its undo log in forward order": (node) => {
    const db = {};
    let txnCount = 0;
    serveRwRegister(node, (txn) => {
      const undoLog = [];
      const result = [];
      for (const op of txn) {
        const [f, key] = op;
        if (f === "w") undoLog.push([key, db[key]]);
        result.push(applyOp(db, op));
      }
      txnCount += 1;
      if (txnCount % 4 !== 0) return result;
      applyWrites(db, "w", undoLog);
      throw new RpcError(TXN_CONFLICT, "conflict");
    });
  },

  "misses its own writes, with the database in a versioned table": (node) => {
    serveRwRegister(node, async (txn) => {
      for (;;) {
        const before = await readOrDefault(node, "lin-kv", "table", { version: 0, rows: {} });
        const after = structuredClone(before);
        after.version += 1;
        applyTxn(after.rows, txn);
        const change = { key: "table", from: before, to: after };
        if (await tryCompareAndSet(node, change)) return completeReadsFrom(before.rows, txn);
      }
    });
  },
};
