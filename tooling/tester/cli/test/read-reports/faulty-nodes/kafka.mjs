/**
 * Faulty Kafka-style logs. To add one, see `index.mjs`.
 *
 * Messages between nodes must carry a log entry in the fields `key` and `msg`, or whole logs in `logs`, an
 * object from keys to lists.
 */
import { kafka, message, RpcError } from "@gossip-glomers/protocol";
import { compareAndSet, everyAfterInit, findOwner, READ, sendToPeers, sleep, WRITE } from "./helpers.mjs";

const APPEND = message("append");
const REPLICATE = message("copy");
const SYNC = message("sync");

/** A node's logs in memory. A message's index is its offset, so a log can have holes. */
class Logs {
  byKey = {};

  get(key) {
    this.byKey[key] ??= [];
    return this.byKey[key];
  }

  /** Returns the message's offset. */
  append(key, msg) {
    return this.get(key).push(msg) - 1;
  }

  put({ key, msg, offset }) {
    this.get(key)[offset] = msg;
  }

  readFrom(key, firstOffset) {
    return listEntries(this.get(key), firstOffset);
  }
}

/** Returns the `[offset, msg]` pairs from `firstOffset` on. `flatMap` skips holes. */
function listEntries(log, firstOffset) {
  return log.flatMap((msg, offset) => (offset >= firstOffset ? [[offset, msg]] : []));
}

/**
 * Serves the workload. `send(key, msg)` returns an offset and `poll(key, firstOffset)` returns entries. Both
 * may be async, and both default to the local `logs`. Committed offsets never leave the node.
 */
function serveKafka(node, logs, overrides = {}) {
  const { send = (key, msg) => logs.append(key, msg), poll = (key, from) => logs.readFrom(key, from) } =
    overrides;
  const committedOffsets = {};
  node.serve(kafka, {
    send: async ({ key, msg }) => ({ offset: await send(key, msg) }),
    poll: async ({ offsets }) => {
      const polls = Object.entries(offsets).map(async ([key, from]) => [key, await poll(key, from)]);
      const results = await Promise.all(polls);
      const nonEmpty = results.filter(([, entries]) => entries.length > 0);
      return { msgs: Object.fromEntries(nonEmpty) };
    },
    commit_offsets: ({ offsets }) => {
      Object.assign(committedOffsets, offsets);
    },
    list_committed_offsets: ({ keys }) => {
      const offsets = {};
      for (const key of keys) {
        if (key in committedOffsets) offsets[key] = committedOffsets[key];
      }
      return { offsets };
    },
  });
}

/**
 * Gives each key an owner, to which the other nodes forward its sends and polls. `send` and `poll` replace
 * the owner's part, and `forwardSend(owner, body)` replaces the RPC.
 */
function serveSharded(node, logs, overrides) {
  const {
    send = (key, msg) => logs.append(key, msg),
    poll = (key, from) => logs.readFrom(key, from),
    forwardSend = (owner, body) => node.rpc(owner, APPEND, body),
  } = overrides;
  serveKafka(node, logs, {
    send: async (key, msg) => {
      const owner = findOwner(node, key);
      if (owner === node.id) return send(key, msg);
      const reply = await forwardSend(owner, { key, msg });
      return reply.at;
    },
    poll: async (key, from) => {
      const owner = findOwner(node, key);
      if (owner === node.id) return poll(key, from);
      const reply = await node.rpc(owner, SYNC, { key, from });
      return reply.list;
    },
  });
  node.on(APPEND, async ({ key, msg }) => ({ at: await send(key, msg) }));
  node.on(SYNC, ({ key, from }) => ({ list: poll(key, from) }));
}

/** Appends locally, sends the entry to every peer once, and returns its offset. */
function appendAndReplicate(node, logs, key, msg) {
  const offset = logs.append(key, msg);
  sendToPeers(node, REPLICATE, { key, msg, offset });
  return offset;
}

/** Resolves to an RPC's reply, or to null after any RPC error, including a timeout. */
async function nullOnError(rpc) {
  try {
    return await rpc;
  } catch (error) {
    if (error instanceof RpcError) return null;
    throw error;
  }
}

export const kafkaBugs = {
  "never shares its logs": (node) => {
    serveKafka(node, new Logs());
  },

  "assigns its own offsets to replicated messages": (node) => {
    const logs = new Logs();
    serveKafka(node, logs, { send: (key, msg) => appendAndReplicate(node, logs, key, msg) });
    node.on(REPLICATE, ({ key, msg }) => {
      logs.append(key, msg);
    });
  },

  "retries a forwarded send after 100 ms, without deduplication": (node) => {
    serveSharded(node, new Logs(), {
      forwardSend: async (owner, body) => {
        for (;;) {
          const reply = await Promise.race([node.rpc(owner, APPEND, body), sleep(node, 100)]);
          if (reply !== undefined) return reply;
        }
      },
    });
  },

  "polls from one past the requested offset": (node) => {
    const logs = new Logs();
    serveSharded(node, logs, { poll: (key, from) => logs.readFrom(key, from === 0 ? 0 : from + 1) });
  },

  "returns replicated messages in order of arrival": (node) => {
    const leaderLogs = new Logs();
    const arrivalsByKey = {};
    const recordArrival = ({ key, msg, offset }) => {
      arrivalsByKey[key] ??= [];
      arrivalsByKey[key].push([offset, msg]);
    };
    const appendAsLeader = (key, msg) => {
      const offset = appendAndReplicate(node, leaderLogs, key, msg);
      recordArrival({ key, msg, offset });
      return offset;
    };
    serveKafka(node, leaderLogs, {
      send: async (key, msg) => {
        const leader = node.nodeIds[0];
        if (node.id === leader) return appendAsLeader(key, msg);
        const reply = await node.rpc(leader, APPEND, { key, msg });
        return reply.at;
      },
      poll: (key, from) => (arrivalsByKey[key] ?? []).filter(([offset]) => offset >= from),
    });
    node.on(APPEND, ({ key, msg }) => ({ at: appendAsLeader(key, msg) }));
    node.on(REPLICATE, recordArrival);
  },

  "waits between choosing an offset and storing the message": (node) => {
    const logs = new Logs();
    serveSharded(node, logs, {
      send: async (key, msg) => {
        const offset = logs.get(key).length;
        await sleep(node, 20);
        logs.put({ key, msg, offset });
        return offset;
      },
    });
  },

  "allocates offsets in lin-kv without compare-and-set": (node) => {
    const logs = new Logs();
    serveKafka(node, logs, {
      send: async (key, msg) => {
        const counterKey = `next-${key}`;
        const reply = await nullOnError(node.rpc("lin-kv", READ, { key: counterKey }));
        const offset = reply?.value ?? 0;
        await node.rpc("lin-kv", WRITE, { key: counterKey, value: offset + 1 });
        logs.put({ key, msg, offset });
        sendToPeers(node, REPLICATE, { key, msg, offset });
        return offset;
      },
    });
    node.on(REPLICATE, (entry) => logs.put(entry));
  },

  "allocates offsets safely, but never retransmits a message": (node) => {
    const logs = new Logs();
    serveKafka(node, logs, {
      send: async (key, msg) => {
        for (;;) {
          const readReply = await nullOnError(node.rpc("lin-kv", READ, { key }));
          const offset = readReply?.value ?? 0;
          const increment = { key, from: offset, to: offset + 1 };
          const casReply = await nullOnError(compareAndSet(node, "lin-kv", increment));
          if (casReply === null) continue;
          logs.put({ key, msg, offset });
          sendToPeers(node, REPLICATE, { key, msg, offset });
          return offset;
        }
      },
    });
    node.on(REPLICATE, (entry) => logs.put(entry));
  },

  "overwrites whole logs in seq-kv": (node) => {
    const readLog = async (key) => {
      const reply = await nullOnError(node.rpc("seq-kv", READ, { key }));
      return reply?.value ?? [];
    };
    serveKafka(node, new Logs(), {
      send: async (key, msg) => {
        const log = await readLog(key);
        await node.rpc("seq-kv", WRITE, { key, value: [...log, msg] });
        return log.length;
      },
      poll: async (key, from) => listEntries(await readLog(key), from),
    });
  },

  "deduplicates messages across all keys": (node) => {
    const logs = new Logs();
    const seenMessages = new Set();
    serveKafka(node, logs, {
      send: (key, msg) => {
        const leader = node.nodeIds[0];
        if (node.id === leader) return appendAndReplicate(node, logs, key, msg);
        return node.rpc(leader, APPEND, { key, msg }).then((reply) => reply.at);
      },
    });
    node.on(APPEND, ({ key, msg }) => ({ at: appendAndReplicate(node, logs, key, msg) }));
    node.on(REPLICATE, (entry) => {
      if (seenMessages.has(entry.msg)) return;
      seenMessages.add(entry.msg);
      logs.put(entry);
    });
  },

  "replaces its log with a peer's longer one": (node) => {
    const logs = new Logs();
    serveKafka(node, logs);
    node.on(SYNC, (body) => {
      for (const [key, peerLog] of Object.entries(body.logs)) {
        if (peerLog.length > logs.get(key).length) logs.byKey[key] = peerLog;
      }
    });
    everyAfterInit(node, 200, () => sendToPeers(node, SYNC, { logs: logs.byKey }));
  },
};
