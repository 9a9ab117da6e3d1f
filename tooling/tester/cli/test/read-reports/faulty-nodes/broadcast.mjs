/**
 * Faulty broadcast nodes. To add one, see `index.mjs`.
 *
 * Messages between nodes must carry clients' values in a field named `value` or `values`.
 */
import { broadcast, message, RpcError } from "@gossip-glomers/protocol";
import { everyAfterInit, ignore, READ, sendToPeers, WRITE } from "./helpers.mjs";

const GOSSIP = message("tell");
const PULL = message("sync");
const ACK = message("ack");

/** The state that most of these nodes need. */
class Replica {
  /** Distinct values, in order of arrival. */
  values = [];
  neighbours = [];

  /** Returns whether the value is new. */
  add(value) {
    if (this.values.includes(value)) return false;
    this.values.push(value);
    return true;
  }

  addAll(values) {
    for (const value of values) this.add(value);
  }
}

/**
 * Serves the workload from `replica`. By default the node stores its clients' values and tells nobody.
 * `onBroadcast(value)`, `onGossip(body, sender)` and `readValues()` each replace one part of that.
 */
function serveBroadcast(node, replica, overrides) {
  const {
    onBroadcast = (value) => replica.add(value),
    onGossip = ignore,
    readValues = () => [...replica.values],
  } = overrides;
  node.serve(broadcast, {
    topology: ({ topology }) => {
      replica.neighbours = topology[node.id];
    },
    broadcast: (body) => {
      onBroadcast(body.message);
    },
    read: () => ({ messages: readValues() }),
  });
  node.on(GOSSIP, (body, { src }) => {
    onGossip(body, src);
  });
}

/** Stores a new value and sends it once to each neighbour except `sender`, which is absent for a client. */
function flood(node, replica, value, sender) {
  if (!replica.add(value)) return;
  for (const neighbour of replica.neighbours) {
    if (neighbour !== sender) node.send(neighbour, GOSSIP, { value });
  }
}

export const broadcastBugs = {
  "never retransmits": (node) => {
    const replica = new Replica();
    serveBroadcast(node, replica, {
      onBroadcast: (value) => flood(node, replica, value),
      onGossip: ({ value }, sender) => flood(node, replica, value, sender),
    });
  },

  "takes one neighbour's acknowledgement for that of all": (node) => {
    const replica = new Replica();
    const pending = new Set();
    const tell = (value) => {
      for (const neighbour of replica.neighbours) {
        node.rpc(neighbour, GOSSIP, { value }).then(() => pending.delete(value), ignore);
      }
    };
    const learn = (value) => {
      if (replica.add(value)) pending.add(value);
    };
    serveBroadcast(node, replica, { onBroadcast: learn, onGossip: ({ value }) => learn(value) });
    everyAfterInit(node, 300, () => pending.forEach(tell));
  },

  "advances its version vector past gaps": (node) => {
    const replica = new Replica();
    const versionVector = {};
    const entries = [];
    const storeEntry = ({ origin, number, value }) => {
      if (number <= (versionVector[origin] ?? 0)) return;
      versionVector[origin] = number;
      entries.push({ origin, number, value });
      replica.add(value);
    };
    serveBroadcast(node, replica, {
      onBroadcast: (value) => {
        const entry = { origin: node.id, number: (versionVector[node.id] ?? 0) + 1, value };
        storeEntry(entry);
        sendToPeers(node, GOSSIP, entry);
      },
      onGossip: storeEntry,
    });
    node.on(ACK, ({ vector }, { src }) => {
      for (const entry of entries) {
        if (entry.number > (vector[entry.origin] ?? 0)) node.send(src, GOSSIP, entry);
      }
    });
    everyAfterInit(node, 300, () => sendToPeers(node, ACK, { vector: { ...versionVector } }));
  },

  "serializes a Set as JSON": (node) => {
    serveBroadcast(node, new Replica(), {});
    // JSON.stringify turns every Set into {}.
    everyAfterInit(node, 200, () => sendToPeers(node, GOSSIP, { values: {} }));
  },

  "serves reads from a snapshot that it takes only once": (node) => {
    const replica = new Replica();
    let snapshot = [];
    serveBroadcast(node, replica, {
      onBroadcast: (value) => flood(node, replica, value),
      onGossip: ({ value }, sender) => flood(node, replica, value, sender),
      readValues: () => snapshot,
    });
    node.onInit(() => {
      node.after(3000, () => {
        snapshot = [...replica.values];
      });
    });
  },

  "applies every acknowledgement to its oldest pending value": (node) => {
    const replica = new Replica();
    const pendingByPeer = new Map();
    const enqueue = (value, sender) => {
      if (!replica.add(value)) return;
      for (const neighbour of replica.neighbours) {
        if (neighbour === sender) continue;
        const pending = pendingByPeer.get(neighbour) ?? [];
        pendingByPeer.set(neighbour, [...pending, value]);
      }
    };
    serveBroadcast(node, replica, {
      onBroadcast: (value) => enqueue(value),
      onGossip: ({ value }, sender) => {
        node.send(sender, ACK, {});
        enqueue(value, sender);
      },
    });
    node.on(ACK, (_, { src }) => {
      pendingByPeer.get(src)?.shift();
    });
    everyAfterInit(node, 100, () => {
      for (const [peer, pending] of pendingByPeer) {
        for (const value of pending) node.send(peer, GOSSIP, { value });
      }
    });
  },

  "gossips only after every fifth broadcast": (node) => {
    const replica = new Replica();
    let broadcastCount = 0;
    serveBroadcast(node, replica, {
      onBroadcast: (value) => {
        if (!replica.add(value)) return;
        broadcastCount += 1;
        if (broadcastCount % 5 === 0) sendToPeers(node, GOSSIP, { values: [...replica.values] });
      },
      onGossip: ({ values }) => replica.addAll(values),
    });
  },

  "assumes that every value that was sent has arrived": (node) => {
    const replica = new Replica();
    const forward = (value, alreadySentTo) => {
      if (!replica.add(value)) return;
      const sentTo = [...new Set([...alreadySentTo, node.id, ...replica.neighbours])];
      for (const neighbour of replica.neighbours) {
        if (!alreadySentTo.includes(neighbour)) node.send(neighbour, GOSSIP, { value, told: sentTo });
      }
    };
    serveBroadcast(node, replica, {
      onBroadcast: (value) => forward(value, []),
      onGossip: (body) => forward(body.value, body.told),
    });
  },

  "pulls only from peers with a longer list": (node) => {
    const replica = new Replica();
    serveBroadcast(node, replica, { onGossip: ({ values }) => replica.addAll(values) });
    node.on(PULL, ({ length }, { src }) => {
      if (length < replica.values.length) node.send(src, GOSSIP, { values: [...replica.values] });
    });
    everyAfterInit(node, 300, () => sendToPeers(node, PULL, { length: replica.values.length }));
  },

  "replaces its list with a longer one instead of merging": (node) => {
    const replica = new Replica();
    serveBroadcast(node, replica, {
      onGossip: ({ values }) => {
        if (values.length > replica.values.length) replica.values = values;
      },
    });
    everyAfterInit(node, 200, () => sendToPeers(node, GOSSIP, { values: [...replica.values] }));
  },

  "uses the greatest acknowledged value as a watermark": (node) => {
    const replica = new Replica();
    const watermarkByPeer = {};
    serveBroadcast(node, replica, {
      onGossip: ({ values }, sender) => {
        replica.addAll(values);
        node.send(sender, ACK, { last: Math.max(...values) });
      },
    });
    node.on(ACK, ({ last }, { src }) => {
      watermarkByPeer[src] = Math.max(watermarkByPeer[src] ?? -1, last);
    });
    everyAfterInit(node, 200, () => {
      for (const neighbour of replica.neighbours) {
        const watermark = watermarkByPeer[neighbour] ?? -1;
        const values = replica.values.filter((value) => value > watermark);
        if (values.length > 0) node.send(neighbour, GOSSIP, { values });
      }
    });
  },

  "gossips only its last ten values": (node) => {
    const replica = new Replica();
    serveBroadcast(node, replica, { onGossip: ({ values }) => replica.addAll(values) });
    everyAfterInit(node, 1000, () => sendToPeers(node, GOSSIP, { values: replica.values.slice(-10) }));
  },

  "overwrites the shared list in lin-kv with its own": (node) => {
    const ownValues = [];
    node.serve(broadcast, {
      topology: ignore,
      broadcast: async (body) => {
        ownValues.push(body.message);
        await node.rpc("lin-kv", WRITE, { key: "all", value: [...ownValues] });
      },
      read: async () => {
        try {
          const reply = await node.rpc("lin-kv", READ, { key: "all" });
          return { messages: reply.value };
        } catch (error) {
          if (error instanceof RpcError) return { messages: [] };
          throw error;
        }
      },
    });
  },

  // Duplicates inflate the acknowledged length, so the sender skips values that it never sent.
  "counts duplicates in its acknowledgements": (node) => {
    const ownValues = [];
    const receivedByPeer = {};
    const ackedLengthByPeer = {};
    serveBroadcast(node, new Replica(), {
      onBroadcast: (value) => ownValues.push(value),
      onGossip: ({ values }, sender) => {
        receivedByPeer[sender] ??= [];
        receivedByPeer[sender].push(...values);
        node.send(sender, ACK, { length: receivedByPeer[sender].length });
      },
      readValues: () => {
        const received = Object.values(receivedByPeer).flat();
        return [...new Set([...ownValues, ...received])];
      },
    });
    node.on(ACK, ({ length }, { src }) => {
      ackedLengthByPeer[src] = Math.max(ackedLengthByPeer[src] ?? 0, length);
    });
    everyAfterInit(node, 100, () => {
      for (const peer of node.peers) {
        const values = ownValues.slice(ackedLengthByPeer[peer] ?? 0);
        if (values.length > 0) node.send(peer, GOSSIP, { values });
      }
    });
  },
};
