/** Faulty key-value stores with a replica on every node and no fixed primary. To add one, see `index.mjs`. */
import { linKvWorkload, message, RpcError } from "@gossip-glomers/protocol";
import { everyAfterInit, ignore, sendToPeers, TEMPORARILY_UNAVAILABLE, TIMEOUT } from "./helpers.mjs";
import {
  createLocalHandlers,
  createReplicatingHandlers,
  keyNotFound,
  REPLICATE,
  routeAllTo,
  VOTE,
  valueMismatch,
} from "./lin-kv-helpers.mjs";

const FETCH = message("fetch");
const HEARTBEAT = message("beat");
const APPEND_ENTRY = message("log");

export const replicatedKvBugs = {
  "never replicates": (node) => {
    node.serve(linKvWorkload, createLocalHandlers(new Map()));
  },

  "replies without waiting for replication": (node) => {
    node.serve(linKvWorkload, createReplicatingHandlers(node, new Map()));
  },

  // With fewer than four nodes, a quorum is the node alone.
  "uses quorums of half the nodes, which need not overlap": (node) => {
    const entries = new Map();
    const callQuorum = (type, body) => {
      const quorumSize = Math.floor(node.nodeIds.length / 2);
      const otherMembers = node.peers.slice(0, quorumSize - 1);
      return Promise.all(otherMembers.map((peer) => node.rpc(peer, type, body)));
    };
    const readNewest = async (key) => {
      const replies = await callQuorum(FETCH, { key });
      const candidates = [entries.get(key), ...replies.map((reply) => reply.entry)].filter(Boolean);
      candidates.sort((a, b) => b.version - a.version);
      return candidates[0];
    };
    const writeNextVersion = async (key, value) => {
      const newest = await readNewest(key);
      const entry = { value, version: (newest?.version ?? 0) + 1 };
      entries.set(key, entry);
      await callQuorum(REPLICATE, { key, entry });
    };
    node.on(FETCH, ({ key }) => ({ entry: entries.get(key) ?? null }));
    node.on(REPLICATE, ({ key, entry }) => {
      const localVersion = entries.get(key)?.version ?? 0;
      if (entry.version > localVersion) entries.set(key, entry);
      return {};
    });
    node.serve(linKvWorkload, {
      read: async ({ key }) => {
        const entry = await readNewest(key);
        if (entry === undefined) throw keyNotFound();
        return { value: entry.value };
      },
      write: ({ key, value }) => writeNextVersion(key, value),
      cas: async ({ key, from, to }) => {
        const entry = await readNewest(key);
        if (entry === undefined) throw keyNotFound();
        if (entry.value !== from) throw valueMismatch();
        await writeNextVersion(key, to);
      },
    });
  },

  // Like Raft without its election restriction: a node that has missed writes can become the leader.
  "elects a leader without comparing logs": (node) => {
    const values = new Map();
    const local = createLocalHandlers(values);
    let term = 0;
    let leader = null;
    let lastContactAt = 0;

    const follow = (newTerm, newLeader) => {
      term = newTerm;
      leader = newLeader;
      lastContactAt = node.runtime.now();
    };
    const runElection = async () => {
      term += 1;
      lastContactAt = node.runtime.now();
      const electionTerm = term;
      const requestVote = (peer) =>
        node.rpc(peer, VOTE, { term: electionTerm }).then(
          (reply) => reply.granted,
          () => false,
        );
      const peerVotes = await Promise.all(node.peers.map(requestVote));
      const voteCount = 1 + peerVotes.filter(Boolean).length;
      if (term === electionTerm && voteCount > node.nodeIds.length / 2) leader = node.id;
    };
    const replicateToMajority = async (key) => {
      const entry = { term, key, value: values.get(key) };
      let missingAcks = Math.floor(node.nodeIds.length / 2);
      await new Promise((resolve, reject) => {
        const countAck = () => {
          missingAcks -= 1;
          if (missingAcks === 0) resolve();
        };
        if (missingAcks === 0) resolve();
        node.after(800, () => reject(new RpcError(TIMEOUT, "no majority")));
        for (const peer of node.peers) node.rpc(peer, APPEND_ENTRY, entry).then(countAck, ignore);
      });
    };
    const handleAsLeader = async (operation, body) => {
      if (leader !== node.id) throw new RpcError(TEMPORARILY_UNAVAILABLE, "not the leader");
      const reply = local[operation](body);
      if (operation !== "read") await replicateToMajority(body.key);
      return reply;
    };

    node.on(VOTE, (body) => {
      if (body.term <= term) return { granted: false };
      follow(body.term, null);
      return { granted: true };
    });
    node.on(HEARTBEAT, (body, { src }) => {
      if (body.term >= term) follow(body.term, src);
    });
    node.on(APPEND_ENTRY, (body, { src }) => {
      if (body.term < term) throw new RpcError(TEMPORARILY_UNAVAILABLE, "old term");
      follow(body.term, src);
      values.set(body.key, body.value);
      return {};
    });
    everyAfterInit(node, 50, () => {
      const electionTimeoutMs = 300 + 100 * node.nodeIds.indexOf(node.id);
      if (leader === node.id) sendToPeers(node, HEARTBEAT, { term });
      else if (node.runtime.now() - lastContactAt > electionTimeoutMs) return runElection();
    });
    node.serve(linKvWorkload, routeAllTo(handleAsLeader));
  },

  "overwrites its values with those that its peers gossip": (node) => {
    const values = new Map();
    node.on(REPLICATE, ({ all }) => {
      for (const [key, value] of all) values.set(key, value);
    });
    everyAfterInit(node, 200, () => sendToPeers(node, REPLICATE, { all: [...values] }));
    node.serve(linKvWorkload, createLocalHandlers(values));
  },

  "collects votes for a compare-and-set without locking the key": (node) => {
    const values = new Map();
    const callPeers = (type, body) => Promise.all(node.peers.map((peer) => node.rpc(peer, type, body)));
    const writeEverywhere = async (key, value) => {
      values.set(key, value);
      await callPeers(REPLICATE, { key, value });
    };
    node.on(VOTE, ({ key, from }) => ({ ok: values.get(key) === from }));
    node.on(REPLICATE, ({ key, value }) => {
      values.set(key, value);
      return {};
    });
    node.serve(linKvWorkload, {
      read: createLocalHandlers(values).read,
      write: ({ key, value }) => writeEverywhere(key, value),
      cas: async ({ key, from, to }) => {
        if (!values.has(key)) throw keyNotFound();
        const votes = await callPeers(VOTE, { key, from });
        if (values.get(key) !== from || votes.some((vote) => !vote.ok)) throw valueMismatch();
        await writeEverywhere(key, to);
      },
    });
  },
};
