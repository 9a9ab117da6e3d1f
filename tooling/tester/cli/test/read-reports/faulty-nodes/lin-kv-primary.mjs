/** Faulty key-value stores in which one fixed node is in charge of a key. To add one, see `index.mjs`. */
import { forwardError, linKvWorkload, message, RpcError } from "@gossip-glomers/protocol";
import { findOwner, ignore, TEMPORARILY_UNAVAILABLE, TIMEOUT } from "./helpers.mjs";
import {
  createLocalHandlers,
  createReplicatingHandlers,
  keyNotFound,
  REPLICATE,
  routeAllTo,
  valueMismatch,
} from "./lin-kv-helpers.mjs";

/** Carries a client's request: `f` is the operation, and `body` has its arguments. */
const FORWARD = message("pass");

function getPrimary(node) {
  return node.nodeIds[0];
}

/** Runs `handlers` on the primary, to which the others forward. `overrides` run on every node instead. */
function serveFromPrimary(node, handlers, overrides = {}) {
  const runOnPrimary = async (operation, body) => {
    if (node.id === getPrimary(node)) return handlers[operation](body);
    const { value } = await node.rpc(getPrimary(node), FORWARD, { f: operation, body }).catch(forwardError);
    return operation === "read" ? { value } : {};
  };
  node.on(FORWARD, async ({ f, body }) => (await handlers[f](body)) ?? {});
  node.serve(linKvWorkload, { ...routeAllTo(runOnPrimary), ...overrides });
}

/** Accepts forwarded requests. Returns a function that runs an operation on this or another node. */
function enableForwarding(node, handlers) {
  const runLocally = (operation, body) => handlers[operation](body) ?? {};
  node.on(FORWARD, ({ f, body }) => runLocally(f, body));
  return (target, operation, body) => {
    if (target === node.id) return runLocally(operation, body);
    return node.rpc(target, FORWARD, { f: operation, body }).catch(forwardError);
  };
}

export const primaryKvBugs = {
  "acknowledges a write before the primary has it": (node) => {
    const local = createLocalHandlers(new Map());
    const runOn = enableForwarding(node, local);
    node.on(REPLICATE, local.write);
    node.serve(linKvWorkload, {
      read: async (body) => {
        const { value } = await runOn(getPrimary(node), "read", body);
        return { value };
      },
      write: (body) => {
        if (node.id === getPrimary(node)) local.write(body);
        else node.send(getPrimary(node), REPLICATE, body);
      },
      cas: async (body) => {
        await runOn(getPrimary(node), "cas", body);
      },
    });
  },

  "serves reads from a snapshot up to 100 ms old": (node) => {
    const values = new Map();
    let snapshot = new Map();
    let snapshotAt = 0;
    serveFromPrimary(node, {
      ...createLocalHandlers(values),
      read: (body) => {
        if (node.runtime.now() > snapshotAt + 100) {
          snapshot = new Map(values);
          snapshotAt = node.runtime.now();
        }
        return createLocalHandlers(snapshot).read(body);
      },
    });
  },

  "serves reads from asynchronous backups": (node) => {
    const handlers = createReplicatingHandlers(node, new Map());
    serveFromPrimary(node, handlers, { read: handlers.read });
  },

  "waits for its backups between the compare and the set": (node) => {
    const values = new Map();
    const replicate = (key, value) =>
      Promise.all(node.peers.map((peer) => node.rpc(peer, REPLICATE, { key, value }).catch(ignore)));
    node.on(REPLICATE, () => ({}));
    serveFromPrimary(node, {
      ...createLocalHandlers(values),
      write: async ({ key, value }) => {
        await replicate(key, value);
        values.set(key, value);
      },
      cas: async ({ key, from, to }) => {
        if (!values.has(key)) throw keyNotFound();
        if (values.get(key) !== from) throw valueMismatch();
        await replicate(key, to);
        values.set(key, to);
      },
    });
  },

  "reports a timeout of its primary as a definite failure": (node) => {
    const local = createLocalHandlers(new Map());
    const runOn = enableForwarding(node, local);
    const runOnPrimary = async (operation, body) => {
      if (node.id === getPrimary(node)) return local[operation](body);
      try {
        const { value } = await runOn(getPrimary(node), operation, body);
        return operation === "read" ? { value } : {};
      } catch (error) {
        if (error.code !== TIMEOUT) throw error;
        throw new RpcError(TEMPORARILY_UNAVAILABLE, "the primary does not answer");
      }
    };
    node.serve(linKvWorkload, routeAllTo(runOnPrimary));
  },

  "skips the comparison when the current value is 0 or missing": (node) => {
    const values = new Map();
    serveFromPrimary(node, {
      ...createLocalHandlers(values),
      cas: ({ key, from, to }) => {
        const current = values.get(key);
        if (current && current !== from) throw valueMismatch();
        values.set(key, to);
      },
    });
  },

  "splits a compare-and-set into a read and a write at the key's owner": (node) => {
    const runOn = enableForwarding(node, createLocalHandlers(new Map()));
    const runOnOwner = (operation, body) => runOn(findOwner(node, body.key), operation, body);
    node.serve(linKvWorkload, {
      read: async (body) => {
        const { value } = await runOnOwner("read", body);
        return { value };
      },
      write: async (body) => {
        await runOnOwner("write", body);
      },
      cas: async ({ key, from, to }) => {
        const { value } = await runOnOwner("read", { key });
        if (value !== from) throw valueMismatch();
        await runOnOwner("write", { key, value: to });
      },
    });
  },
};
