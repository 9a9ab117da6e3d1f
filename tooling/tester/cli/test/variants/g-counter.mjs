/**
 * Challenge 4 with five optional bugs. Without one, each node stores its own share of the counter in seq-kv,
 * and a read sums the shares. Two of the bugs need other designs.
 *
 *     bug                design       mistake                           needs                 a read is
 *     reads-stale        shares       reads without writing first       a stale seq-kv read   too low
 *     writes-cross       shares       lets its writes overlap           reordered writes      too low
 *     forgets            shares       starts again from 0               a restart             too low
 *     adds-again         shared key   retries a timed-out cas           a lost reply          too high
 *     forgets-requests   leader       forgets the ids of applied adds   a late duplicate      too high
 */
import { gCounter, isRpcError, kv, message } from "@gossip-glomers/protocol";
import { variants } from "./bugs.mjs";

const SERVICE = "seq-kv";
const KEY_DOES_NOT_EXIST = 20;

/** The leader remembers so few ids that a duplicate needs little delay to be counted again. */
const MAX_REMEMBERED_IDS = 3;

// Requests to the leader. A `plus` has a unique id, so that a retry can be recognised.
const plus = message("plus");
const sum = message("sum");

const bugs = ["forgets-requests", "adds-again", "reads-stale", "writes-cross", "forgets"];

export const { options, createServer, server } = variants(bugs, (node, hasBug) => {
  const counter = createCounter(node, hasBug);
  node.serve(gCounter, {
    add: async ({ delta }) => (delta === 0 ? undefined : counter.add(delta)),
    read: counter.read,
  });
});

function createCounter(node, hasBug) {
  if (hasBug("forgets-requests")) return createLeaderCounter(node);
  const store = createStore(node, hasBug);
  return hasBug("adds-again")
    ? createSharedKeyCounter(node, store)
    : createSharesCounter(node, store, hasBug);
}

/** Each node writes only its own key. */
function createSharesCounter(node, store, hasBug) {
  let ownShare = 0;
  let queue = Promise.resolve();
  const enqueue = (work) => {
    queue = queue.then(work, work);
    return queue;
  };
  let recovery;
  /** Loads the share that this node stored before a restart. Only the first call does anything. */
  const recover = () => {
    recovery ??= enqueue(async () => {
      ownShare = hasBug("forgets") ? 0 : await store.readFresh(node.id);
    });
    return recovery;
  };
  return {
    async add(delta) {
      await recover();
      ownShare += delta;
      const share = ownShare;
      // Bug (writes-cross): an older, smaller share can arrive last.
      if (hasBug("writes-cross")) return store.write(node.id, share);
      return enqueue(() => store.write(node.id, share));
    },
    async read() {
      let value = 0;
      for (const id of node.nodeIds) value += await store.readFresh(id);
      return { value };
    },
  };
}

/** All nodes update one key with compare-and-set. */
function createSharedKeyCounter(node, store) {
  const key = "all";
  return {
    async add(delta) {
      for (;;) {
        const from = await store.read(key);
        try {
          await node.rpc(SERVICE, kv.cas, { key, from, to: from + delta, create_if_not_exists: true });
          return;
        } catch {
          // Bug (adds-again): after a timeout, the compare-and-set may have succeeded.
        }
      }
    },
    read: async () => ({ value: await store.readFresh(key) }),
  };
}

/** The first node keeps the total in memory, and all nodes forward to it. */
function createLeaderCounter(node) {
  let total = 0;
  const appliedIds = new Set();
  node.on(plus, ({ id, delta }) => {
    if (!appliedIds.has(id)) total += delta;
    appliedIds.add(id);
    // Bug (forgets-requests): a retry or a duplicate that arrives after this is counted twice.
    if (appliedIds.size > MAX_REMEMBERED_IDS) appliedIds.clear();
    return {};
  });
  node.on(sum, () => ({ value: total }));
  const callLeader = async (definition, request) => {
    for (;;) {
      try {
        return await node.rpc(node.nodeIds[0], definition, request);
      } catch {}
    }
  };
  return {
    add: (delta) => callLeader(plus, { id: node.runtime.random(), delta }),
    read: async () => callLeader(sum, {}),
  };
}

/** A client of seq-kv that retries forever. A missing key reads as 0. */
function createStore(node, hasBug) {
  const read = async (key) => {
    for (;;) {
      try {
        return (await node.rpc(SERVICE, kv.read, { key })).value;
      } catch (error) {
        if (isRpcError(error) && error.code === KEY_DOES_NOT_EXIST) return 0;
      }
    }
  };
  const write = async (key, value) => {
    for (;;) {
      try {
        await node.rpc(SERVICE, kv.write, { key, value });
        return;
      } catch {}
    }
  };
  let freshReads = 0;
  /** Reads the latest value. After a write of a new value, seq-kv may not serve this node an older state. */
  const readFresh = async (key) => {
    freshReads += 1;
    if (!hasBug("reads-stale")) await write(`fresh-${node.id}`, `${node.runtime.random()}-${freshReads}`);
    return read(key);
  };
  return { read, write, readFresh };
}
