import { checkCounter, checkSetFull } from "@gossip-glomers/checkers";
import { broadcast, gSet, message, type Node, pnCounter, RpcError } from "@gossip-glomers/protocol";
import { runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { findInvocations, findRequests, runWorkload } from "./run-workload.fixture.ts";
import {
  createBroadcastWorkload,
  gCounterWorkload,
  gSetWorkload,
  pnCounterWorkload,
} from "./sets-and-counters.ts";

describe("broadcast", () => {
  const gossip = message<{ readonly values: readonly number[] }>("gossip");
  const workload = createBroadcastWorkload({ topology: "grid" });

  /** Periodically sends its whole state to all peers. It stores only the broadcasts that `keeps` accepts. */
  function createGossipNode(keeps: (value: number) => boolean): (node: Node) => Set<number> {
    return (node) => {
      const known = new Set<number>();
      node.serve(broadcast, {
        topology: () => {},
        broadcast: (request) => {
          if (keeps(Number(request.message))) known.add(Number(request.message));
        },
        read: () => ({ messages: [...known] }),
      });
      node.on(gossip, ({ values }) => {
        for (const value of values) known.add(value);
      });
      node.every(200, () => {
        for (const peer of node.peers) node.send(peer, gossip, { values: [...known] });
      });
      return known;
    };
  }

  const correct = createGossipNode(() => true);

  const faultyNodes = {
    "drops every tenth value": createGossipNode((value) => value % 10 !== 0),
    "forgets everything after five seconds": (node: Node): void => {
      const known = correct(node);
      node.after(5000, () => known.clear());
    },
    "never gossips": (node: Node): void => {
      const known = new Set<number>();
      node.serve(broadcast, {
        topology: () => {},
        broadcast: (request) => {
          known.add(Number(request.message));
        },
        read: () => ({ messages: [...known] }),
      });
    },
  };

  test("half of the operations broadcast 0, 1, 2, …, the others read", async () => {
    const { history } = await runWorkload(workload, { server: correct, rate: 100, seconds: 20 });
    const messages = findInvocations(history, "broadcast").map(({ value }) => value);
    const reads = findInvocations(history, "read");
    expect(messages).toEqual(messages.map((_, i) => i));
    const share = messages.length / (messages.length + reads.length);
    expect(share).toBeGreaterThan(0.45);
    expect(share).toBeLessThan(0.55);
    expect(new Set(reads.map(({ value }) => value))).toEqual(new Set([null]));
  });

  test("every node receives the topology once, as its first request after init", async () => {
    const { events } = await runWorkload(workload, { server: correct, nodes: 5, seconds: 1 });
    const topology = {
      n0: ["n3", "n1"],
      n1: ["n4", "n2", "n0"],
      n2: ["n1"],
      n3: ["n0", "n4"],
      n4: ["n1", "n3"],
    };
    expect(findRequests(events, "topology")).toEqual(
      Array.from({ length: 5 }, () => ({ type: "topology", topology, msg_id: 1 })),
    );
  });

  test("the last read of every thread is flagged", async () => {
    const { history } = await runWorkload(workload, { server: correct, concurrency: 6, seconds: 2 });
    const final = history.filter((op) => op.final === true);
    expect(final.map(({ type, f }) => `${type} ${f}`).toSorted()).toEqual([
      ...Array.from({ length: 6 }, () => "invoke read"),
      ...Array.from({ length: 6 }, () => "ok read"),
    ]);
    expect(new Set(final.map(({ process }) => process)).size).toBe(6);
    expect(history.slice(-12)).toEqual(final);
  });

  describe("errors", () => {
    function refusing(node: Node): void {
      node.on(broadcast.topology, () => {});
    }

    test("a refused operation fails", async () => {
      const { history } = await runWorkload(workload, { server: refusing, seconds: 2 });
      expect(new Set(history.flatMap(({ type }) => (type === "invoke" ? [] : type)))).toEqual(
        new Set(["fail"]),
      );
    });

    test("on a timeout, a broadcast is indeterminate and a read fails", async () => {
      const neverReply = (node: Node): void => {
        refusing(node);
        node.on(broadcast.broadcast, () => new Promise(() => {}));
        node.on(broadcast.read, () => new Promise(() => {}));
      };
      const { history } = await runWorkload(workload, { server: neverReply, seconds: 2 });
      const completions = new Set(
        history.filter((op) => op.type !== "invoke").map(({ f, type }) => `${f} ${type}`),
      );
      expect(completions).toEqual(new Set(["broadcast info", "read fail"]));
    });
  });

  test("nodes that gossip lose nothing, under partitions", async () => {
    const { history } = await runWorkload(workload, {
      server: correct,
      nodes: 5,
      partitions: true,
      latency: 100,
    });
    expect(checkSetFull(runOfHistory(history))).toMatchObject({ valid: true, result: { "lost-count": 0 } });
  });

  test.each(Object.entries(faultyNodes))("a node that %s is caught", async (_, server) => {
    const { history } = await runWorkload(workload, { server, nodes: 5 });
    const { valid, result } = checkSetFull(runOfHistory(history));
    expect(valid).toBe(false);
    expect(result["lost-count"]).toBeGreaterThan(0);
  });

  test("a node that rejects the topology crashes the test", async () => {
    await expect(runWorkload(workload, { server: () => {} })).rejects.toThrow(
      /n0 could not be set up for broadcast/,
    );
  });
});

describe("g-set", () => {
  const gossip = message<{ readonly elements: readonly number[] }>("gossip");

  /** Periodically sends its whole state to all peers. The parameters introduce bugs. */
  function createGossipNode(
    keeps: (element: number) => boolean,
    mergesGossip: boolean,
  ): (node: Node) => void {
    return (node) => {
      const elements = new Set<number>();
      node.serve(gSet, {
        add: ({ element }) => {
          if (keeps(Number(element))) elements.add(Number(element));
        },
        read: () => ({ value: [...elements] }),
      });
      node.on(gossip, (received) => {
        if (mergesGossip) for (const element of received.elements) elements.add(element);
      });
      node.every(200, () => {
        for (const peer of node.peers) node.send(peer, gossip, { elements: [...elements] });
      });
    };
  }

  const correct = createGossipNode(() => true, true);

  const faultyNodes = {
    "drops every tenth element": createGossipNode((element) => element % 10 !== 0, true),
    "ignores gossip": createGossipNode(() => true, false),
    "keeps nothing": createGossipNode(() => false, true),
  };

  test("nodes that gossip lose nothing, under partitions", async () => {
    const { history } = await runWorkload(gSetWorkload, { server: correct, partitions: true, latency: 100 });
    expect(checkSetFull(runOfHistory(history)).valid).toBe(true);
  });

  test.each(Object.entries(faultyNodes))("a node that %s is caught", async (_, server) => {
    const { history } = await runWorkload(gSetWorkload, { server });
    expect(checkSetFull(runOfHistory(history)).valid).toBe(false);
  });

  test("adds 0, 1, 2, … and reads, and reads once more on every thread without a flag", async () => {
    const { history } = await runWorkload(gSetWorkload, { server: correct, concurrency: 4 });
    const added = findInvocations(history, "add").map(({ value }) => value);
    expect(added).toEqual(added.map((_, i) => i));
    const last = history.slice(-8);
    expect(last.filter(({ type }) => type === "invoke").map(({ f }) => f)).toEqual(Array(4).fill("read"));
    expect(last.every(({ final }) => final === undefined)).toBe(true);
    for (const { type, value } of last) if (type === "ok") expect(value).toHaveLength(added.length);
  });

  test("even a definite error is indeterminate, and retires the process", async () => {
    const refusing = (node: Node): void => {
      node.on(gSet.add, () => {
        throw RpcError.temporarilyUnavailable("not now");
      });
      node.on(gSet.read, () => {
        throw RpcError.abort("never");
      });
    };
    const { history } = await runWorkload(gSetWorkload, { server: refusing, seconds: 2 });
    const completions = history.filter(({ type }) => type !== "invoke");
    expect(new Set(completions.map(({ type }) => type))).toEqual(new Set(["info"]));
    expect(completions.every(({ exception }) => exception?.class === "clojure.lang.ExceptionInfo")).toBe(
      true,
    );
    expect(new Set(completions.map(({ process }) => process)).size).toBe(completions.length);
  });
});

describe("counters", () => {
  /** Each node's number of adds and their sum. The count is the entry's version. */
  type Ledger = { readonly [node: string]: readonly [count: number, sum: number] };

  const gossip = message<{ readonly ledger: Ledger }>("gossip");

  /** Gossips the ledger. `amount` can distort a delta, and `mergesGossip` can switch off merging. */
  function createCounterNode(
    amount: (delta: number, count: number) => number,
    mergesGossip: boolean,
  ): (node: Node) => void {
    return (node) => {
      const ledger = new Map<string, readonly [number, number]>();
      node.serve(pnCounter, {
        add: ({ delta }) => {
          const [count, sum] = ledger.get(node.id) ?? [0, 0];
          ledger.set(node.id, [count + 1, sum + amount(delta, count)]);
        },
        read: () => ({ value: [...ledger.values()].reduce((total, [, sum]) => total + sum, 0) }),
      });
      node.on(gossip, (received) => {
        for (const [name, entry] of Object.entries(received.ledger)) {
          if (mergesGossip && entry[0] > (ledger.get(name)?.[0] ?? 0)) ledger.set(name, entry);
        }
      });
      node.every(200, () => {
        for (const peer of node.peers) node.send(peer, gossip, { ledger: Object.fromEntries(ledger) });
      });
    };
  }

  const correct = createCounterNode((delta) => delta, true);

  const faultyNodes = {
    "loses every tenth add": createCounterNode((delta, count) => (count % 10 === 9 ? 0 : delta), true),
    "counts every tenth add twice": createCounterNode(
      (delta, count) => (count % 10 === 9 ? 2 * delta : delta),
      true,
    ),
    "ignores gossip": createCounterNode((delta) => delta, false),
  };

  /** Returns the relative frequency of each value. */
  function computeFrequencies(values: readonly unknown[]): ReadonlyMap<unknown, number> {
    const counts = new Map<unknown, number>();
    for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
    return new Map([...counts].map(([value, count]) => [value, count / values.length]));
  }

  describe.each([
    { workload: pnCounterWorkload, deltas: [-5, -4, -3, -2, -1, 0, 1, 2, 3, 4], adds: 1 / 2 },
    { workload: gCounterWorkload, deltas: [0, 1, 2, 3, 4], adds: 1 / 3 },
  ])("$workload.name", ({ workload, deltas, adds }) => {
    test("draws deltas uniformly, and the expected share of reads", async () => {
      const { history } = await runWorkload(workload, { server: correct, rate: 300, seconds: 20 });
      const added = findInvocations(history, "add").map(({ value }) => value);
      const read = findInvocations(history, "read");
      expect(Math.abs(added.length / (added.length + read.length) - adds)).toBeLessThan(0.03);
      const byDelta = computeFrequencies(added);
      expect([...byDelta.keys()].map(Number).toSorted((a, b) => a - b)).toEqual(deltas);
      for (const share of byDelta.values()) expect(Math.abs(share - 1 / deltas.length)).toBeLessThan(0.03);
    });

    test("ends with a flagged read on every thread, which sees all adds", async () => {
      const { history } = await runWorkload(workload, { server: correct, partitions: true });
      const sum = history
        .filter(({ type, f }) => type === "ok" && f === "add")
        .reduce((total, { value }) => total + Number(value), 0);
      const final = history.filter((op) => op.final === true && op.type === "ok");
      expect(final.map(({ f, value }) => [f, value])).toEqual(Array(3).fill(["read", sum]));
      expect(checkCounter(runOfHistory(history)).valid).toBe(true);
    });

    test.each(Object.entries(faultyNodes))("a node that %s is caught", async (_, server) => {
      const { history } = await runWorkload(workload, { server });
      expect(checkCounter(runOfHistory(history)).valid).toBe(false);
    });
  });
});
