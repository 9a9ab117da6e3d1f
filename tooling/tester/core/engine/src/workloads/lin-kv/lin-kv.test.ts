import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { forwardError, type Json, kv, linKvWorkload, type Node, RpcError } from "@gossip-glomers/protocol";
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { findInvocations, runWorkload } from "../run-workload.fixture.ts";
import { createLinKvWorkload } from "./lin-kv.ts";

const workload = createLinKvWorkload({ latencyMs: 0 });

/** Forwards every request to a service. */
function createProxy(service: string): (node: Node) => void {
  return (node) =>
    node.serve(linKvWorkload, {
      read: (request) => node.rpc(service, kv.read, request).catch(forwardError),
      write: (request) => node.rpc(service, kv.write, request),
      cas: (request) => node.rpc(service, kv.cas, request).catch(forwardError),
    });
}

const proxy = createProxy("lin-kv");

const faultyNodes = {
  "forwards to seq-kv": createProxy("seq-kv"),
  "forwards to lww-kv": createProxy("lww-kv"),
  "keeps a store of its own": (node: Node): void => {
    const store = new Map<Json, Json>();
    const current = (key: Json): Json => {
      const value = store.get(key);
      if (value === undefined) throw RpcError.keyDoesNotExist("there is none");
      return value;
    };
    node.serve(linKvWorkload, {
      read: ({ key }) => ({ value: current(key) }),
      write: ({ key, value }) => {
        store.set(key, value);
      },
      cas: ({ key, from, to }) => {
        if (current(key) !== from) throw RpcError.preconditionFailed("it is another");
        store.set(key, to);
      },
    });
  },
  "applies writes that it reports as aborted": (node: Node): void =>
    node.serve(linKvWorkload, {
      read: (request) => node.rpc("lin-kv", kv.read, request).catch(forwardError),
      write: async (request) => {
        await node.rpc("lin-kv", kv.write, request);
        if (request.value === 3) throw RpcError.abort("nothing was written");
      },
      cas: (request) => node.rpc("lin-kv", kv.cas, request).catch(forwardError),
    }),
};

function getKey({ value }: Operation): unknown {
  return Array.isArray(value) ? value[0] : undefined;
}

describe("with 2n threads", () => {
  const options = { server: proxy, nodes: 3, concurrency: 6, rate: 200 };

  test("there is one key, which n threads read and n update, with two cas per write", async () => {
    const { history } = await runWorkload(workload, options);
    expect(new Set(history.map(getKey))).toEqual(new Set([0]));
    const reads = findInvocations(history, "read");
    const writes = findInvocations(history, "write");
    const cas = findInvocations(history, "cas");
    expect(new Set(reads.map(({ process }) => process))).toEqual(new Set([0, 1, 2]));
    expect(new Set([...writes, ...cas].map(({ process }) => process))).toEqual(new Set([3, 4, 5]));
    const share = writes.length / (writes.length + cas.length);
    expect(Math.abs(share - 1 / 3)).toBeLessThan(0.05);
  });

  test("values are [key nil], [key value] or [key [from to]]", async () => {
    const { history } = await runWorkload(workload, options);
    for (const { type, f, value } of history) {
      if (f === "read" && type === "invoke") expect(value).toEqual([0, null]);
      if (f === "read" && type === "ok") expect(value).toEqual([0, expect.any(Number)]);
      if (f === "write") expect(value).toEqual([0, expect.any(Number)]);
      if (f === "cas") expect(value).toEqual([0, [expect.any(Number), expect.any(Number)]]);
    }
    const numbers = JSON.stringify(findInvocations(history, "cas").map(({ value }) => value)).match(/\d+/g);
    expect(new Set(numbers)).toEqual(new Set(["0", "1", "2", "3", "4"]));
  });

  test("a missing key and a cas that does not match fail", async () => {
    const { history } = await runWorkload(workload, options);
    const errors = history.flatMap(({ type, error }) => (type === "fail" ? JSON.stringify(error) : []));
    expect(errors).toContainEqual(expect.stringMatching(/precondition-failed.*current value \d is not \d/));
    expect(history.every(({ type }) => type !== "info")).toBe(true);
  });

  test("a key is used by at most 20 processes, and requests time out after one second", async () => {
    const neverReply = (node: Node): void => {
      node.on(linKvWorkload.read, () => new Promise(() => {}));
      node.on(linKvWorkload.write, () => new Promise(() => {}));
      node.on(linKvWorkload.cas, () => new Promise(() => {}));
    };
    const { history } = await runWorkload(workload, { ...options, server: neverReply, seconds: 30 });
    const processes = new Map<unknown, Set<unknown>>();
    for (const op of history) {
      const key = getKey(op);
      processes.set(key, (processes.get(key) ?? new Set()).add(op.process));
    }
    expect(processes.size).toBeGreaterThan(3);
    for (const users of processes.values()) expect(users.size).toBeLessThanOrEqual(20);
    // The first operation begins at 0.
    expect(history.find(({ type }) => type !== "invoke")?.time).toBe(1e9);
  });
});

test("a proxy of lin-kv is linearizable, under partitions", async () => {
  const { history } = await runWorkload(workload, {
    server: proxy,
    nodes: 3,
    concurrency: 6,
    rate: 50,
    partitions: true,
    latency: 50,
  });
  expect(checkLinearizableByKey(runOfHistory(history)).valid).toBe(true);
});

test.each(Object.entries(faultyNodes))("a node that %s is caught", async (_, server) => {
  const { history } = await runWorkload(workload, { server, nodes: 3, concurrency: 6, rate: 50, latency: 5 });
  expect(checkLinearizableByKey(runOfHistory(history)).valid).toBe(false);
});

test("with 4n threads the second key is never read, because readers are threads 0 to n − 1", async () => {
  const { history } = await runWorkload(workload, { server: proxy, nodes: 2, concurrency: 8, rate: 200 });
  const listFunctions = (key: number) =>
    new Set(history.filter((op) => getKey(op) === key).map(({ f }) => f));
  expect(listFunctions(0)).toEqual(new Set(["read", "write", "cas"]));
  expect(listFunctions(1)).toEqual(new Set(["write", "cas"]));
});

test.each([
  [0, 1000],
  [50, 1000],
  [100, 1000],
  [300, 3000],
])("at a mean latency of %i ms a call waits %i ms", (latencyMs, ms) => {
  expect(createLinKvWorkload({ latencyMs }).callTimeout).toBe(ms * 1e6);
});

test("threads that cannot be divided into groups of 2n are refused", async () => {
  await expect(runWorkload(workload, { server: proxy, nodes: 3, concurrency: 3 })).rejects.toThrow(
    "lin-kv: With 3 worker threads, 3 nodes cannot run keys with 6 threads each. Use --concurrency 2n",
  );
});

describe("with own keys", () => {
  const ownKeysWorkload = createLinKvWorkload({ latencyMs: 0, ownKeys: true });
  const options = { server: proxy, nodes: 2, concurrency: 3, rate: 50, latency: 5 };

  test("each client updates only its own key, and reads all keys", async () => {
    const { history } = await runWorkload(ownKeysWorkload, options);
    expect(history.filter((op) => op.f !== "read" && getKey(op) !== op.process)).toEqual([]);
    const reads = findInvocations(history, "read").filter(({ process }) => process === 0);
    expect(new Set(reads.map(getKey))).toEqual(new Set([0, 1, 2]));
  });

  test("a healthy store accepts every cas, and no value is written twice", async () => {
    const { history } = await runWorkload(ownKeysWorkload, options);
    const updates = history.filter(({ type, f }) => type !== "invoke" && f !== "read");
    expect(new Set(updates.map(({ type, f }) => `${type} ${f}`))).toEqual(new Set(["ok write", "ok cas"]));
    const written = updates.map(({ value }) => [value].flat(2).at(-1));
    expect(new Set(written).size).toBe(updates.length);
  });

  test("once an update succeeds after an indeterminate one, the key is read and never updated again", async () => {
    const failEveryCas = (node: Node): void =>
      node.serve(linKvWorkload, {
        read: () => ({ value: 0 }),
        write: () => {},
        cas: () => {
          throw RpcError.crash("the outcome is unknown");
        },
      });
    const { history } = await runWorkload(ownKeysWorkload, { ...options, server: failEveryCas });
    for (const key of [0, 3, 6, 9]) {
      const completions = history.filter((op) => op.type !== "invoke" && getKey(op) === key);
      const steps = completions.map(({ type, f }) => `${type} ${f},`).join("");
      expect(steps).toMatch(/^(ok \w+,)+(info cas,)+ok write,ok read,$/);
    }
  });

  test.each([
    ["lin-kv", true],
    ["seq-kv", false],
  ])("the verdict on a proxy of %s is %s", async (service, valid) => {
    const { history } = await runWorkload(ownKeysWorkload, { ...options, server: createProxy(service) });
    expect(checkLinearizableByKey(runOfHistory(history)).valid).toBe(valid);
  });
});
