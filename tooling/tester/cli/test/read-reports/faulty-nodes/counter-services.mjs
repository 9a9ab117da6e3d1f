/** Faulty counters that keep their state in a key-value service. To add one, see `index.mjs`. */
import { RpcError } from "@gossip-glomers/protocol";
import { serveCounter } from "./counter-helpers.mjs";
import { compareAndSet, everyAfterInit, ignore, readOrDefault, sleep, WRITE } from "./helpers.mjs";

const SUM_KEY = "sum";

function readSum(node, service) {
  return readOrDefault(node, service, SUM_KEY, 0);
}

export const serviceCounterBugs = {
  "updates the sum in lin-kv without compare-and-set": (node) => {
    serveCounter(node, {
      add: async (delta) => {
        const sum = await readSum(node, "lin-kv");
        await node.rpc("lin-kv", WRITE, { key: SUM_KEY, value: sum + delta });
      },
      read: () => readSum(node, "lin-kv"),
    });
  },

  "ignores a failed compare-and-set": (node) => {
    serveCounter(node, {
      add: async (delta) => {
        const sum = await readSum(node, "seq-kv");
        await compareAndSet(node, "seq-kv", { key: SUM_KEY, from: sum, to: sum + delta }).catch(ignore);
      },
      read: () => readSum(node, "seq-kv"),
    });
  },

  "hangs after a failed compare-and-set": (node) => {
    serveCounter(node, {
      add: async (delta) => {
        const sum = await readSum(node, "seq-kv");
        const swap = compareAndSet(node, "seq-kv", { key: SUM_KEY, from: sum, to: sum + delta });
        await swap.catch(() => new Promise(ignore));
      },
      read: () => readSum(node, "seq-kv"),
    });
  },

  "retries a compare-and-set for ever, with the sum that it read first": (node) => {
    serveCounter(node, {
      add: async (delta) => {
        const sum = await readSum(node, "seq-kv");
        const swap = { key: SUM_KEY, from: sum, to: sum + delta };
        while ((await compareAndSet(node, "seq-kv", swap).catch(ignore)) === undefined)
          await sleep(node, 300);
      },
      read: () => readSum(node, "seq-kv"),
    });
  },

  "reads stale sums from seq-kv": (node) => {
    let ownSum = 0;
    serveCounter(node, {
      add: async (delta) => {
        ownSum += delta;
        await node.rpc("seq-kv", WRITE, { key: node.id, value: ownSum });
      },
      read: async () => {
        let total = 0;
        for (const nodeId of node.nodeIds) {
          const sum = nodeId === node.id ? ownSum : await readOrDefault(node, "seq-kv", nodeId, 0);
          total += sum;
        }
        return total;
      },
    });
  },

  "discards the deltas that arrive during a flush": (node) => {
    let unflushedSum = 0;
    serveCounter(node, {
      add: (delta) => {
        unflushedSum += delta;
      },
      read: () => readSum(node, "lin-kv"),
    });
    everyAfterInit(node, 250, async () => {
      if (unflushedSum === 0) return;
      const sum = await readSum(node, "lin-kv");
      try {
        await compareAndSet(node, "lin-kv", { key: SUM_KEY, from: sum, to: sum + unflushedSum });
        unflushedSum = 0;
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
      }
    });
  },
};
