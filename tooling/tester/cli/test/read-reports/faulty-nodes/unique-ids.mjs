/** Faulty id generators. To add one, see `index.mjs`. */
import { message, uniqueIds } from "@gossip-glomers/protocol";
import { readOrDefault, sleep, WRITE } from "./helpers.mjs";

const NEXT_ID = message("ask");

/** A plausible Unix time, to make the virtual clock look like a wall clock. */
const EPOCH_MS = 1.7e12;
const BLOCK_SIZE = 10;

function serveIds(node, generateId) {
  node.serve(uniqueIds, { generate: async () => ({ id: await generateId() }) });
}

/** Returns a function that yields 1, 2, 3 and so on. */
function createSequence() {
  let count = 0;
  return () => {
    count += 1;
    return count;
  };
}

/** Returns 3 for n3. */
function getNodeNumber(node) {
  return Number(node.id.slice(1));
}

export const uniqueIdBugs = {
  "uses a local counter": (node) => {
    serveIds(node, createSequence());
  },

  "draws from a thousand random numbers": (node) => {
    serveIds(node, () => Math.floor(node.runtime.random() * 1000));
  },

  // The first id of n1 and the eleventh of n0 are both 11.
  "joins its number and a counter without a separator": (node) => {
    const nextCount = createSequence();
    serveIds(node, () => Number(`${getNodeNumber(node)}${nextCount()}`));
  },

  "uses the time in milliseconds": (node) => {
    serveIds(node, () => Math.floor(node.runtime.now()));
  },

  "adds a random number to the time": (node) => {
    serveIds(node, () => EPOCH_MS + Math.floor(node.runtime.now() + node.runtime.random() * 3000));
  },

  "waits between reading and incrementing its counter": (node) => {
    let count = 0;
    serveIds(node, async () => {
      const next = count + 1;
      await sleep(node, 40);
      count = next;
      return `${node.id}/${next}`;
    });
  },

  "reserves blocks of ids that overlap at their ends": (node) => {
    let nextId = 1;
    let lastIdInBlock = 0;
    serveIds(node, async () => {
      if (nextId > lastIdInBlock) {
        const blockStart = await readOrDefault(node, "lin-kv", "next", 0);
        await node.rpc("lin-kv", WRITE, { key: "next", value: blockStart + BLOCK_SIZE });
        nextId = blockStart;
        lastIdInBlock = blockStart + BLOCK_SIZE;
      }
      const id = nextId;
      nextId += 1;
      return id;
    });
  },

  "falls back to a local counter when n0 is slow": (node) => {
    const nextCount = createSequence();
    node.on(NEXT_ID, () => ({ id: nextCount() }));
    serveIds(node, async () => {
      if (node.id === "n0") return nextCount();
      try {
        const reply = await node.rpc("n0", NEXT_ID, {}, { timeoutMs: 50 });
        return reply.id;
      } catch {
        return nextCount();
      }
    });
  },

  "counts in steps of two, whatever the cluster's size": (node) => {
    let count = 0;
    serveIds(node, () => {
      const id = getNodeNumber(node) + 2 * count;
      count += 1;
      return id;
    });
  },
};
