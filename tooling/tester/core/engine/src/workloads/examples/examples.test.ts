import { type Datum, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import type { Json } from "../define/api.ts";
import { type Handlers, runDefined } from "../define/run-defined.fixture.ts";
import { exampleNames } from "../names.ts";
import { selectWorkload } from "../registry.ts";

const REFUSED = 22;

/** For each example, a node that is correct as long as it is the only one. */
const NODES: { readonly [name: string]: () => Handlers } = {
  bank() {
    const balances: { [account: string]: number } = { 0: 100 };
    return {
      read: () => ({ balances }),
      transfer({ from, to, amount }) {
        const left = (balances[String(from)] ?? 0) - Number(amount);
        if (left < 0) return REFUSED;
        balances[String(from)] = left;
        balances[String(to)] = (balances[String(to)] ?? 0) + Number(amount);
        return {};
      },
    };
  },
  kv() {
    const values = new Map<unknown, string>();
    const set = (key: unknown, value: string) => values.set(key, value) && {};
    return {
      get: ({ key }) => ({ value: values.get(key) ?? "" }),
      put: ({ key, value }) => set(key, String(value)),
      append: ({ key, value }) => set(key, `${values.get(key) ?? ""}${value}`),
    };
  },
  "multi-register"() {
    const values = new Map<Json, Json>();
    const apply = ([f, key, value]: readonly [string, Json, Json]): Json => {
      if (f === "write") values.set(key, value);
      return [f, key, values.get(key) ?? 0];
    };
    return { txn: ({ txn }) => ({ txn: Array.isArray(txn) ? txn.map(apply) : [] }) };
  },
  mutex() {
    let isLocked = false;
    const change = (to: boolean) => () => {
      if (isLocked === to) return REFUSED;
      isLocked = to;
      return {};
    };
    return { acquire: change(true), release: change(false) };
  },
  queue() {
    const values: Json[] = [];
    return {
      enqueue({ value = null }) {
        values.push(value);
        return {};
      },
      dequeue: () => (values.length === 0 ? REFUSED : { value: values.shift() ?? null }),
    };
  },
  register() {
    let current: Json = 0;
    const set = (value: Json = null) => {
      current = value;
      return {};
    };
    return {
      read: () => ({ value: current }),
      write: ({ value }) => set(value),
      cas: ({ from, to }) => (from === current ? set(to) : REFUSED),
    };
  },
};

function getCorrectNode(name: string): () => Handlers {
  const node = NODES[name];
  if (node === undefined)
    throw new Error(`NODES has no entry for the example "${name}". Add a correct node.`);
  return node;
}

describe.each(exampleNames)("the example %s", (name) => {
  const workload = selectWorkload(name);
  const node = getCorrectNode(name);

  test("passes a correct node that pauses for longer than the timeout", async () => {
    const { valid, run } = await runDefined(workload, node, ["--time-limit", "6", "--at", "1-3s pause n0"]);
    expect(run.history.some(({ type, process }) => type === "info" && process !== "nemesis")).toBe(true);
    expect(valid).toBe(true);
  });

  test("offers operations to explore that it accepts in a script", async () => {
    const operations = workload.listConflictingOperations(2);
    const args = operations.flatMap((operation, index) => ["--at", `${index}ms n0 ${operation}`]);
    expect(operations.length).toBeGreaterThanOrEqual(2);
    expect((await runDefined(workload, node, args)).valid).toBe(true);
  });
});

// Skip the bank, because each node's accounts still balance without replication.
test.each(exampleNames.filter((name) => name !== "bank"))(
  "%s fails nodes that do not share their state",
  async (name) => {
    const node = getCorrectNode(name);
    expect((await runDefined(selectWorkload(name), node, ["--node-count", "3"])).valid).toBe(false);
  },
);

test("the bank fails a node that loses money", async () => {
  const node = (): Handlers => ({ transfer: () => ({}), read: () => ({ balances: { 0: 60, 1: 39 } }) });
  expect((await runDefined(selectWorkload("bank"), node)).valid).toBe(false);
});

describe("on a history from another tool", () => {
  type Line = readonly [f: string, input: Datum, type: "ok" | "info", output?: Datum];

  function check(name: string, ...lines: readonly Line[]) {
    const history = lines.flatMap(([f, value, type, output = value], process): Operation[] => [
      { index: 2 * process, time: 0, type: "invoke", process, f, value },
      { index: 2 * process + 1, time: 0, type, process, f, value: output },
    ]);
    const checker = selectWorkload(name).createChecker({ consistencyModels: [] });
    return checker(runOfHistory(history), { maelstromCompat: false }).valid;
  }

  test("the queue ignores only those unanswered enqueues whose values nobody got", () => {
    const timeouts = Array.from({ length: 30 }, (_, value): Line => ["enqueue", value, "info"]);
    const dequeue: Line = ["dequeue", null, "ok", 7];
    expect(check("queue", ...timeouts, dequeue)).toBe(true);
    expect(check("queue", ...timeouts, dequeue, dequeue)).toBe(false);
  });

  test("the queue decides a history of one client that enqueues 20,000 values before it dequeues", () => {
    const values = Array.from({ length: 20_000 }, (_, value) => value);
    const enqueues = values.map((value): Line => ["enqueue", value, "ok"]);
    const dequeues = values.map((value): Line => ["dequeue", null, "ok", value]);
    expect(check("queue", ...enqueues, ...dequeues)).toBe(true);
    expect(check("queue", ...enqueues, ...dequeues.toSpliced(-10, 1))).toBe(false);
  });

  test("kv decides ten unanswered appends, which have millions of orders", () => {
    const timeouts = [..."abcdefghij"].map((text): Line => ["append", ["k", text], "info"]);
    expect(check("kv", ...timeouts, ["get", ["k", null], "ok", ["k", "jcb"]])).toBe(true);
    expect(check("kv", ...timeouts, ["get", ["k", null], "ok", ["k", "jcj"]])).toBe(false);
  });
});
