import { checkListAppend, checkRwRegister } from "@gossip-glomers/checkers";
import { type Node, RpcError, txnListAppend } from "@gossip-glomers/protocol";
import { isVector, Keyword, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { findInvocations, findRequests, runWorkload } from "./run-workload.fixture.ts";
import { listServers, registerServers } from "./stores.fixture.ts";
import {
  createListAppendWorkload,
  createRwRegisterWorkload,
  type TransactionOptions,
} from "./transactions.ts";

describe("transactions", () => {
  const defaults: TransactionOptions = { keyCount: null, maxTxnLength: 4, maxWritesPerKey: 16 };

  /** Formats `[[:r 3 nil] [:append 3 2]]` as `r 3 null, append 3 2`. */
  function formatTxn(value: unknown): string {
    if (!Array.isArray(value)) return "";
    return value
      .map(
        ([f, key, argument]) => `${f instanceof Keyword ? f.name : "?"} ${key} ${JSON.stringify(argument)}`,
      )
      .join(", ");
  }

  describe.each([
    { workload: createListAppendWorkload, servers: listServers, write: "append", check: checkListAppend },
    { workload: createRwRegisterWorkload, servers: registerServers, write: "w", check: checkRwRegister },
  ])("$write", ({ workload, servers, write, check }) => {
    const { correct: server, ...faultyNodes } = servers;

    test("transactions have 1 to 4 accesses, and completed reads have the reply's values", async () => {
      const { history, events } = await runWorkload(workload(defaults), { server, rate: 200 });
      const invoked = findInvocations(history, "txn").map(({ value }) => value);
      const lengths = invoked.map((value) => (isVector(value) ? value.length : 0));
      for (const length of [1, 2, 3, 4]) {
        const share = lengths.filter((other) => other === length).length / lengths.length;
        expect(Math.abs(share - 1 / 4)).toBeLessThan(0.05);
      }
      const access = new RegExp(`^(r \\d+ null|${write} \\d+ \\d+)(, (r \\d+ null|${write} \\d+ \\d+))*$`);
      for (const value of invoked) expect(formatTxn(value)).toMatch(access);
      const completed = history.filter(({ type }) => type === "ok").map(({ value }) => formatTxn(value));
      expect(completed).toContainEqual(expect.stringMatching(write === "w" ? /r \d+ \d+/ : /r \d+ \[\d+/));
      expect(findRequests(events, "txn")).toHaveLength(invoked.length);
    });

    test("the options bound the keys, the length and the writes per key", async () => {
      const options: TransactionOptions = { keyCount: 2, maxTxnLength: 1, maxWritesPerKey: 3 };
      const { history } = await runWorkload(workload(options), { server, rate: 100 });
      const writes = findInvocations(history, "txn")
        .map(({ value }) => formatTxn(value))
        .filter((text) => text.startsWith(write));
      expect(new Set(writes).size).toBe(writes.length);
      expect(new Set(writes.map((text) => text.split(" ")[2]))).toEqual(new Set(["1", "2", "3"]));
      const used = Math.max(...writes.map((text) => Number(text.split(" ")[1])));
      expect(used).toBeGreaterThan(writes.length / 3 - 2);
    });

    test("a single leader is strictly serializable under partitions", async () => {
      const options = { server, nodes: 3, concurrency: 6, partitions: true, latency: 20 };
      const { history } = await runWorkload(workload(defaults), options);
      expect(check(runOfHistory(history))).toMatchObject({ valid: true });
    });

    test.each(Object.entries(faultyNodes))("a node that %s is caught", async (_, broken) => {
      const { history } = await runWorkload(workload(defaults), {
        server: broken,
        concurrency: 6,
        rate: 100,
      });
      expect(check(runOfHistory(history)).valid).toBe(false);
    });

    test("there is no final phase", async () => {
      const { history } = await runWorkload(workload(defaults), { server, seconds: 5 });
      expect(history.at(-1)?.time).toBeLessThan(6e9);
    });
  });

  test("an indefinite error completes as info, and the client is reused", async () => {
    const flaky = (node: Node): void => {
      node.on(txnListAppend.txn, ({ txn }) => {
        throw txn.length > 2 ? RpcError.crash("who knows") : RpcError.txnConflict("no");
      });
    };
    const { history, events } = await runWorkload(createListAppendWorkload(defaults), {
      server: flaky,
      seconds: 4,
    });
    for (const { type, value } of history) {
      if (type !== "invoke") expect(type).toBe(isVector(value) && value.length > 2 ? "info" : "fail");
    }
    expect(history.some(({ process }) => Number(process) >= 3)).toBe(true);
    const clients = new Set(events.flatMap((event) => (event.kind === "op" ? (event.client ?? []) : [])));
    expect(clients.size).toBe(3);
  });

  test("a reply with null for its micro-operations completes with none", async () => {
    const lazy = (node: Node): void => {
      node.on(txnListAppend.txn, () => ({ txn: null }));
    };
    const { history } = await runWorkload(createListAppendWorkload(defaults), { server: lazy, seconds: 1 });
    expect(history.find(({ type }) => type === "ok")?.value).toEqual([]);
  });
});
