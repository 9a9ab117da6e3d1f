/** Faulty counters that gossip their state, like a state-based CRDT. To add one, see `index.mjs`. */
import { gossipEvery, serveCounter, sumValues } from "./counter-helpers.mjs";
import { sleep } from "./helpers.mjs";

/** Increments are packed as multiples of this number, and decrements as the remainder. */
const PACKING_BASE = 20;

function addTo(sums, key, delta) {
  sums[key] = (sums[key] ?? 0) + delta;
}

/** The merge of a grow-only counter. It is wrong for sums that can decrease. */
function mergeByMax(sums, peerSums) {
  for (const [nodeId, sum] of Object.entries(peerSums)) sums[nodeId] = Math.max(sums[nodeId] ?? 0, sum);
}

export const stateCounterBugs = {
  "adds a peer's sum every time that it arrives": (node) => {
    let ownSum = 0;
    let total = 0;
    serveCounter(node, {
      add: (delta) => {
        ownSum += delta;
        total += delta;
      },
      onGossip: ({ sum }) => {
        total += sum;
      },
      read: () => total,
    });
    gossipEvery(node, 700, () => ({ sum: ownSum }));
  },

  "merges by maximum although sums can decrease": (node) => {
    const sums = {};
    serveCounter(node, {
      add: (delta) => addTo(sums, node.id, delta),
      onGossip: (body) => mergeByMax(sums, body.sums),
      read: () => sumValues(sums),
    });
    gossipEvery(node, 150, () => ({ sums: { ...sums } }));
  },

  "merges by addition": (node) => {
    const sums = {};
    serveCounter(node, {
      add: (delta) => addTo(sums, node.id, delta),
      onGossip: (body) => {
        for (const [nodeId, sum] of Object.entries(body.sums)) {
          if (nodeId !== node.id) addTo(sums, nodeId, sum);
        }
      },
      read: () => sumValues(sums),
    });
    gossipEvery(node, 900, () => ({ sums: { ...sums } }));
  },

  "replaces its whole state with one that has a greater total": (node) => {
    let sums = {};
    serveCounter(node, {
      add: (delta) => addTo(sums, node.id, delta),
      onGossip: (body) => {
        if (sumValues(body.sums) > sumValues(sums)) sums = { ...body.sums };
      },
      read: () => sumValues(sums),
    });
    gossipEvery(node, 150, () => ({ sums: { ...sums } }));
  },

  // Both halves of a pair must only grow, or the merge by maximum restores their old values.
  "cancels its increments against its decrements": (node) => {
    const pairs = {};
    const getNetSum = ([increments, decrements]) => increments - decrements;
    serveCounter(node, {
      add: (delta) => {
        const netSum = getNetSum(pairs[node.id] ?? [0, 0]) + delta;
        pairs[node.id] = [Math.max(netSum, 0), Math.max(-netSum, 0)];
      },
      onGossip: (body) => {
        for (const [nodeId, peerPair] of Object.entries(body.pairs)) {
          const localPair = pairs[nodeId] ?? [0, 0];
          pairs[nodeId] = peerPair.map((half, index) => Math.max(half, localPair[index]));
        }
      },
      read: () => sumValues(Object.values(pairs).map(getNetSum)),
    });
    gossipEvery(node, 150, () => ({ pairs: { ...pairs } }));
  },

  "uses one object for both increments and decrements": (node) => {
    const increments = {};
    const decrements = increments;
    serveCounter(node, {
      add: (delta) => addTo(delta > 0 ? increments : decrements, node.id, Math.abs(delta)),
      onGossip: (body) => mergeByMax(increments, body.ups),
      read: () => sumValues(increments) - sumValues(decrements),
    });
    gossipEvery(node, 150, () => ({ ups: { ...increments }, downs: { ...decrements } }));
  },

  "identifies an add by its client and its delta": (node) => {
    const adds = {};
    serveCounter(node, {
      add: (delta, { src }) => {
        adds[`${src} ${delta}`] = delta;
      },
      onGossip: (body) => {
        Object.assign(adds, body.adds);
      },
      read: () => sumValues(adds),
    });
    gossipEvery(node, 100, () => ({ adds: { ...adds } }));
  },

  "overwrites its total with a peer's": (node) => {
    let total = 0;
    serveCounter(node, {
      add: (delta) => {
        total += delta;
      },
      onGossip: (body) => {
        total = body.total;
      },
      read: () => total,
    });
    gossipEvery(node, 200, () => ({ total }));
  },

  "counts in slot 0 of the vector, as all its peers do": (node) => {
    const sums = [];
    serveCounter(node, {
      add: (delta) => addTo(sums, 0, delta),
      onGossip: ({ text }) => mergeByMax(sums, text.split(",").map(Number)),
      read: () => sumValues(sums),
    });
    gossipEvery(node, 200, () => {
      const vector = node.nodeIds.map((_, slot) => sums[slot] ?? 0);
      return { text: vector.join(",") };
    });
  },

  // As strings, "n1-10" comes before "n1-9".
  "compares versions as strings": (node) => {
    const rows = {};
    let revision = 0;
    serveCounter(node, {
      add: (delta) => {
        const total = (rows[node.id]?.total ?? 0) + delta;
        revision += 1;
        rows[node.id] = { total, version: `${node.id}-${revision}` };
      },
      onGossip: (body) => {
        for (const [nodeId, row] of Object.entries(body.rows)) {
          if (nodeId === node.id) continue;
          if (rows[nodeId] === undefined || row.version > rows[nodeId].version) rows[nodeId] = row;
        }
      },
      read: () => sumValues(Object.values(rows).map((row) => row.total)),
    });
    gossipEvery(node, 200, () => ({ rows }));
  },

  "waits 400 ms between reading and storing its sum": (node) => {
    const sums = {};
    serveCounter(node, {
      add: async (delta) => {
        const oldSum = sums[node.id] ?? 0;
        await sleep(node, 400);
        sums[node.id] = oldSum + delta;
      },
      onGossip: ({ who: nodeId, total }) => {
        sums[nodeId] = total;
      },
      read: () => sumValues(sums),
    });
    gossipEvery(node, 200, () => ({ who: node.id, total: sums[node.id] ?? 0 }));
  },

  "packs both sums into one number, where decrements overflow": (node) => {
    const packedSums = {};
    const unpack = (packed) => Math.floor(packed / PACKING_BASE) - (packed % PACKING_BASE);
    serveCounter(node, {
      add: (delta) => addTo(packedSums, node.id, delta > 0 ? PACKING_BASE * delta : -delta),
      onGossip: ({ who: nodeId, n: packed }) => mergeByMax(packedSums, { [nodeId]: packed }),
      read: () => sumValues(Object.values(packedSums).map(unpack)),
    });
    gossipEvery(node, 150, () => ({ who: node.id, n: packedSums[node.id] ?? 0 }));
  },

  "gossips the cluster's total as its own sum": (node) => {
    const peerSums = {};
    let ownSum = 0;
    const getTotal = () => ownSum + sumValues(peerSums);
    serveCounter(node, {
      add: (delta) => {
        ownSum += delta;
      },
      onGossip: ({ total }, sender) => {
        peerSums[sender] = total;
      },
      read: getTotal,
    });
    gossipEvery(node, 900, () => ({ total: getTotal() }));
  },

  "overwrites its sum with the latest delta": (node) => {
    const sums = {};
    serveCounter(node, {
      add: (delta) => {
        sums[node.id] = delta;
      },
      onGossip: ({ one: sum }, sender) => {
        sums[sender] = sum;
      },
      read: () => sumValues(sums),
    });
    gossipEvery(node, 150, () => ({ one: sums[node.id] ?? 0 }));
  },

  "waits 30 ms between reading and storing its sum": (node) => {
    const sums = {};
    serveCounter(node, {
      add: async (delta) => {
        const oldSum = sums[node.id] ?? 0;
        await sleep(node, 30);
        sums[node.id] = oldSum + delta;
      },
      onGossip: ({ one: sum }, sender) => {
        sums[sender] = sum;
      },
      read: () => sumValues(sums),
    });
    gossipEvery(node, 150, () => ({ one: sums[node.id] ?? 0 }));
  },
};
