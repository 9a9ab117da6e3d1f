/** Faulty counters that send operations (deltas and requests) to their peers. To add one, see `index.mjs`. */
import { RpcError } from "@gossip-glomers/protocol";
import { GOSSIP, REQUEST, serveCounter } from "./counter-helpers.mjs";
import { ignore, LONG_TIMEOUT_MS, sendToPeers, sleep } from "./helpers.mjs";

/** Adds clients' and peers' deltas to one total, and calls `propagate(delta)` for each delta of a client. */
function serveDeltaCounter(node, propagate) {
  let total = 0;
  serveCounter(node, {
    add: (delta) => {
      total += delta;
      propagate(delta);
    },
    onGossip: ({ delta }) => {
      total += delta;
    },
    read: () => total,
  });
}

export const deltaCounterBugs = {
  "sends each delta only once": (node) => {
    serveDeltaCounter(node, (delta) => sendToPeers(node, GOSSIP, { delta }));
  },

  "retransmits deltas without deduplication": (node) => {
    let total = 0;
    const sendUntilAcked = async (peer, delta) => {
      for (;;) {
        try {
          return await node.rpc(peer, REQUEST, { delta }, { timeoutMs: 60 });
        } catch (error) {
          if (!(error instanceof RpcError)) throw error;
        }
      }
    };
    node.on(REQUEST, ({ delta }) => {
      total += delta;
      return {};
    });
    serveCounter(node, {
      add: (delta) => {
        total += delta;
        for (const peer of node.peers) sendUntilAcked(peer, delta).catch(ignore);
      },
      read: () => total,
    });
  },

  "sends deltas only to its first peer": (node) => {
    serveDeltaCounter(node, (delta) => node.send(node.peers[0], GOSSIP, { delta }));
  },

  "deduplicates deltas by sequence number without the origin": (node) => {
    const seenNumbers = new Set();
    let total = 0;
    let addCount = 0;
    serveCounter(node, {
      add: (delta) => {
        total += delta;
        addCount += 1;
        const body = { n: addCount, delta };
        node.every(200, () => sendToPeers(node, GOSSIP, body));
      },
      onGossip: ({ n: sequenceNumber, delta }) => {
        if (seenNumbers.has(sequenceNumber)) return;
        seenNumbers.add(sequenceNumber);
        total += delta;
      },
      read: () => total,
    });
  },

  "sends a batch only when it has three deltas": (node) => {
    let unsentSum = 0;
    let addCount = 0;
    serveDeltaCounter(node, (delta) => {
      unsentSum += delta;
      addCount += 1;
      if (addCount % 3 !== 0) return;
      sendToPeers(node, GOSSIP, { delta: unsentSum });
      unsentSum = 0;
    });
  },

  "waits only 20 ms for its peers' sums on a read": (node) => {
    let ownSum = 0;
    node.on(REQUEST, () => ({ own: ownSum }));
    serveCounter(node, {
      add: (delta) => {
        ownSum += delta;
      },
      read: async () => {
        let total = ownSum;
        const addPeerSum = (reply) => {
          total += reply.own;
        };
        for (const peer of node.peers) node.rpc(peer, REQUEST, {}).then(addPeerSum, ignore);
        await sleep(node, 20);
        return total;
      },
    });
  },

  "drops the sign of negative deltas": (node) => {
    let total = 0;
    serveCounter(node, {
      add: (delta) => {
        total += Math.abs(delta);
        sendToPeers(node, GOSSIP, { delta });
      },
      onGossip: ({ delta }) => {
        total += Math.abs(delta);
      },
      read: () => total,
    });
  },

  "deduplicates adds by msg_id without the client": (node) => {
    const seenIds = new Set();
    let total = 0;
    const applyOnce = ({ id, delta }) => {
      if (!seenIds.has(id)) total += delta;
      seenIds.add(id);
      return { total };
    };
    const applyOnLeader = (body) => {
      if (node.id === "n0") return applyOnce(body);
      return node.rpc("n0", REQUEST, body, { timeoutMs: LONG_TIMEOUT_MS });
    };
    node.on(REQUEST, applyOnce);
    serveCounter(node, {
      add: async (delta, request) => {
        await applyOnLeader({ client: request.src, id: request.msgId, delta });
      },
      read: async () => {
        const reply = await applyOnLeader({ id: 0, delta: 0 });
        return reply.total;
      },
    });
  },

  "applies its own delta again when the leader relays it": (node) => {
    let total = 0;
    node.on(REQUEST, ({ delta }) => {
      total += delta;
      sendToPeers(node, GOSSIP, { delta });
      return {};
    });
    serveCounter(node, {
      add: (delta) => {
        total += delta;
        if (node.id === "n0") sendToPeers(node, GOSSIP, { delta });
        else node.send("n0", REQUEST, { delta });
      },
      onGossip: ({ delta }) => {
        total += delta;
      },
      read: () => total,
    });
  },
};
