/** Faulty key-value stores that keep their data in a key-value service. To add one, see `index.mjs`. */
import { forwardError, kv, linKvWorkload } from "@gossip-glomers/protocol";
import { ignore } from "./helpers.mjs";
import { keyNotFound, routeAllTo, valueMismatch } from "./lin-kv-helpers.mjs";

const CACHE_TTL_MS = 300;

/** Returns handlers that pass each request on to `service`. */
function createProxy(node, service) {
  return routeAllTo((operation, body) => node.rpc(service, kv[operation], body).catch(forwardError));
}

export const serviceKvBugs = {
  "splits a compare-and-set into a read and a write at lin-kv": (node) => {
    const linKv = createProxy(node, "lin-kv");
    const read = ({ key }) => linKv.read({ key });
    const write = ({ key, value }) => linKv.write({ key, value });
    node.serve(linKvWorkload, {
      read,
      write,
      cas: async ({ key, from, to }) => {
        const { value } = await read({ key });
        if (value !== from) throw valueMismatch();
        await write({ key, value: to });
      },
    });
  },

  "keeps all keys in one lin-kv value, and overwrites it": (node) => {
    const linKv = createProxy(node, "lin-kv");
    const readAll = () =>
      linKv.read({ key: "all" }).then(
        (reply) => reply.value,
        () => ({}),
      );
    const update = async (key, value, assertPrecondition = ignore) => {
      const values = await readAll();
      assertPrecondition(values[key]);
      await linKv.write({ key: "all", value: { ...values, [key]: value } });
    };
    node.serve(linKvWorkload, {
      read: async ({ key }) => {
        const values = await readAll();
        if (values[key] === undefined) throw keyNotFound();
        return { value: values[key] };
      },
      write: ({ key, value }) => update(key, value),
      cas: ({ key, from, to }) =>
        update(key, to, (current) => {
          if (current === undefined) throw keyNotFound();
          if (current !== from) throw valueMismatch();
        }),
    });
  },

  "keeps its data in seq-kv": (node) => {
    node.serve(linKvWorkload, createProxy(node, "seq-kv"));
  },

  "caches reads from lin-kv": (node) => {
    const linKv = createProxy(node, "lin-kv");
    const cache = new Map();
    node.serve(linKvWorkload, {
      ...linKv,
      read: async ({ key }) => {
        const cached = cache.get(key);
        const isFresh = cached !== undefined && node.runtime.now() - cached.readAt < CACHE_TTL_MS;
        if (isFresh) return { value: cached.value };
        const { value } = await linKv.read({ key });
        cache.set(key, { value, readAt: node.runtime.now() });
        return { value };
      },
    });
  },

  // In virtual time `setInterval` throws. So every write fails after it was sent, and none is resent.
  "crashes on setInterval after it has sent a write to lin-kv": (node) => {
    const linKv = createProxy(node, "lin-kv");
    node.serve(linKvWorkload, {
      ...linKv,
      write: async (body) => {
        const firstAttempt = linKv.write(body);
        const resendTimer = setInterval(() => {
          linKv.write(body).catch(ignore);
        }, 30);
        await firstAttempt.finally(() => clearInterval(resendTimer));
      },
    });
  },
};
