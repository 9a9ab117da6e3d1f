/**
 * Serves any of Maelstrom's workloads from memory, and never contacts another node. One such node is correct,
 * and a cluster of them is broken.
 */
import { RpcError } from "@gossip-glomers/protocol";

export const options = {
  workload: { type: "string", default: "echo", description: "the workload to serve" },
  silence: { type: "number", default: 0, description: "the share of requests that get no reply" },
  noise: { type: "number", default: 0, description: "the share of requests that throw an exception" },
};

function createHandlers(node) {
  const values = new Map();
  const committed = new Map();
  const elements = [];
  let count = 0;

  function readKey(key) {
    if (!values.has(key)) throw RpcError.keyDoesNotExist(`no key ${key}`);
    return values.get(key);
  }

  function append(key, element) {
    if (!values.has(key)) values.set(key, []);
    return values.get(key).push(element) - 1;
  }

  function executeStep([f, key, value]) {
    if (f === "r") return [f, key, structuredClone(values.get(key) ?? null)];
    if (f === "w") values.set(key, value);
    else append(key, value);
    return [f, key, value];
  }

  function poll([key, from]) {
    const messages = (values.get(key) ?? []).slice(from);
    return [key, messages.map((message, index) => [from + index, message])];
  }

  const counter = {
    add({ delta }) {
      count += delta;
    },
    read: () => ({ value: count }),
  };
  const transactions = { txn: ({ txn }) => ({ txn: txn.map(executeStep) }) };
  return {
    echo: { echo: ({ echo }) => ({ echo: node.id === "n0" ? echo : node.id }) },
    "unique-ids": { generate: () => ({ id: count++ }) },
    broadcast: {
      topology: () => {},
      broadcast: ({ message }) => void elements.push(message),
      read: () => ({ messages: elements }),
    },
    "g-set": {
      add: ({ element }) => void elements.push(element),
      read: () => ({ value: elements }),
    },
    "g-counter": counter,
    "pn-counter": counter,
    "lin-kv": {
      read: ({ key }) => ({ value: readKey(key) }),
      write: ({ key, value }) => void values.set(key, value),
      cas({ key, from, to }) {
        if (readKey(key) !== from) throw RpcError.preconditionFailed(`not ${from}`);
        values.set(key, to);
      },
    },
    kafka: {
      send: ({ key, msg }) => ({ offset: append(key, msg) }),
      poll: ({ offsets }) => ({ msgs: Object.fromEntries(Object.entries(offsets).map(poll)) }),
      commit_offsets({ offsets }) {
        for (const [key, offset] of Object.entries(offsets))
          committed.set(key, Math.max(offset, committed.get(key) ?? 0));
      },
      list_committed_offsets({ keys }) {
        const known = keys.filter((key) => committed.has(key));
        return { offsets: Object.fromEntries(known.map((key) => [key, committed.get(key)])) };
      },
    },
    "txn-list-append": transactions,
    "txn-rw-register": transactions,
  };
}

export const createServer =
  ({ workload, silence, noise }) =>
  (node) => {
    for (const [type, handle] of Object.entries(createHandlers(node)[workload])) {
      node.on({ type, replyType: `${type}_ok`, checkRequest: null, checkReply: null }, (request) => {
        const reply = handle(request) ?? {};
        const chance = node.runtime.random();
        if (chance < noise) throw new Error(`unlucky number ${chance}`);
        return chance < silence ? new Promise(() => {}) : reply;
      });
    }
  };

export const server = createServer({ workload: "echo", silence: 0, noise: 0 });
