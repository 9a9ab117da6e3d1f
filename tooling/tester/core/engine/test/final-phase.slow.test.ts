/** The final phase fails the nodes that stop serving or lose data, and no others. */
import { ASK_AGAIN, isAskedAgain } from "@gossip-glomers/checkers";
import { getTraits } from "@gossip-glomers/diagnostics";
import {
  broadcast,
  forwardError,
  gCounter,
  type Json,
  kafka,
  linKvWorkload,
  message,
  type Node,
  RpcError,
  type TxnReadRegister,
  type TxnWrite,
  txnRwRegister,
  uniqueIds,
} from "@gossip-glomers/protocol";
import { describe, expect, test } from "vitest";
import {
  inVirtualTime,
  judgeSimulation,
  parseTestArguments,
  type RunResult,
  runAndJudge,
  workloadNames,
} from "../src/index.ts";
import { inferWorkload } from "../src/stored/infer-workload.ts";
import { type Body, createProxiedLog, refuseWhen, type Server, UNAVAILABLE, wrap } from "./altered-nodes.ts";
import { unreplicatedNodes } from "./unreplicated-nodes.ts";

const OPTIONS = "--module any --concurrency 2n --rate 50 --time-limit 4 --recovery 1";
const WEAK_TRANSACTIONS = "-w txn-rw-register --consistency-models read-committed";

async function run(args: string, server: Server, ...script: readonly string[]): Promise<RunResult> {
  const argv = [...`${OPTIONS} ${args}`.split(" "), ...script.flatMap((line) => ["--at", line])];
  const environment = inVirtualTime(server);
  const outcome = await runAndJudge({ options: parseTestArguments(argv), seed: 1, environment });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged;
}

function summarize({ valid, findings }: RunResult): readonly unknown[] {
  return [valid, ...findings.map(({ severity, kind }) => `${severity} ${kind}`)];
}

function expectError(result: RunResult, kind: string, node?: string): void {
  expect(result.valid).toBe(false);
  expect(result.findings[0]).toMatchObject({ kind, severity: "error", ...(node !== undefined && { node }) });
}

/** Serves lin-kv from the service of that name, so that every node is right. */
const proxiedStore: Server = (node) =>
  node.serve(linKvWorkload, {
    read: async ({ key }) => ({
      value: (await node.rpc("lin-kv", linKvWorkload.read, { key }).catch(forwardError)).value,
    }),
    write: async ({ key, value }) => void (await node.rpc("lin-kv", linKvWorkload.write, { key, value })),
    cas: async ({ key, from, to }) =>
      void (await node.rpc("lin-kv", linKvWorkload.cas, { key, from, to }).catch(forwardError)),
  });

describe.each(workloadNames)("a single node of %s", (workload) => {
  const args = `-w ${workload} --node-count 1`;
  const server = unreplicatedNodes[workload];

  test("passes if it is correct", async () => {
    expect(summarize(await run(args, server))).toEqual([true]);
  });

  test("fails if it stops serving for good", async () => {
    const result = await run(
      args,
      refuseWhen(server, (node) => node.runtime.now() > 3000),
    );
    expect(summarize(result)).toContain("error no-final-answer");
    expect(result.valid).toBe(false);
  });

  test("has no open question if it needs seconds after the recovery, as for an election", async () => {
    const isElecting = (node: Node) => node.runtime.now() > 4500 && node.runtime.now() < 12_000;
    const result = await run(`${args} --availability 0.3`, refuseWhen(server, isElecting));
    expect(result.results).toMatchObject({
      "final-phase": { "valid?": true },
      availability: { "valid?": true },
    });
  });
});

test.each([0, 1])("a node fails if it refuses client %i for good, and serves the other", async (refused) => {
  const server: Server = (node) => {
    const clients = new Set<string>();
    let count = 0;
    node.serve(uniqueIds, {
      generate(_, { src }) {
        if (node.runtime.now() > 4500) clients.add(src);
        if ([...clients][refused] === src) throw new RpcError(UNAVAILABLE, "not you");
        return { id: count++ };
      },
    });
  };
  expectError(await run("-w unique-ids --node-count 1", server), "no-final-answer");
});

describe("a node that refuses every request", () => {
  const ids: Server = (node) => {
    let count = 0;
    node.serve(uniqueIds, { generate: () => ({ id: `${node.id}-${count++}` }) });
  };
  const refusingIds = refuseWhen(ids, ({ id }) => id === "n1");

  test("fails, although the others serve", async () => {
    const result = await run("-w unique-ids --node-count 2", refusingIds);
    expectError(result, "no-final-answer", "n1");
    expect(result.findings.at(-1)?.story.phrases.because).toEqual([
      { id: "maelstrom-overlooks", params: { oversight: "final-phase" } },
    ]);
  });

  test("gets a warning under Maelstrom's verdict", async () => {
    const result = await run("-w unique-ids --node-count 2 --maelstrom-compat --final-phase", refusingIds);
    expect(summarize(result)).toEqual([true, "warning no-final-answer", "warning verdicts-differ"]);
  });

  test("fails in a store whose other nodes all serve", async () => {
    const server = refuseWhen(proxiedStore, ({ id }) => id === "n2");
    expectError(await run("-w lin-kv --node-count 3", server), "no-final-answer", "n2");
  });

  test("gets a warning in a store that serves through its leader alone", async () => {
    const server = refuseWhen(proxiedStore, ({ id }) => id !== "n0");
    expect(summarize(await run("-w lin-kv --node-count 3", server))).toEqual([
      true,
      "warning refusing-follower",
    ]);
  });

  test("is not accused because the leader changes during the final phase", async () => {
    const server = refuseWhen(proxiedStore, ({ id, runtime }) => id !== (runtime.now() < 8000 ? "n0" : "n1"));
    expect((await run("-w lin-kv --node-count 3", server)).valid).toBe(true);
  });
});

describe("lin-kv", () => {
  test("reads every key again, so that a restart cannot lose one unnoticed", async () => {
    const script = ["1s n0 write [7 3]", "2-3s kill n0"];
    const result = await run("-w lin-kv --node-count 1", unreplicatedNodes["lin-kv"], ...script);
    expectError(result, "not-linearizable");
  });

  test("takes a missing key for an answer", async () => {
    const result = await run("-w lin-kv --node-count 2", proxiedStore, "1s n0 cas [7 [1 2]]");
    expect(result.valid).toBe(true);
  });

  function createShards(findOwner: (key: number) => string): Server {
    return wrap(unreplicatedNodes["lin-kv"], ({ id }, _, next, request) => {
      if (findOwner(Object(request).key) !== id) throw new RpcError(UNAVAILABLE, "not my key");
      return next();
    });
  }

  test.each<[string, (key: number) => string]>([
    ["in turn", (key) => `n${key % 3}`],
    ["in blocks", (key) => `n${Math.floor(key / 4) % 3}`],
  ])("passes shards that refuse each other's keys, which are dealt out %s", async (_, findOwner) => {
    const script = [0, 1, 2, 4, 8].map((key) => `1s ${findOwner(key)} write [${key} 3]`);
    const result = await run("-w lin-kv --node-count 3", createShards(findOwner), ...script);
    expect(summarize(result)).toEqual([true]);
  });

  test("fails shards if none of them serves a key any more", async () => {
    const shards = createShards((key) => `n${key % 3}`);
    const server = wrap(shards, ({ runtime }, _, next, request) => {
      if (Object(request).key === 1 && runtime.now() > 2000) throw new RpcError(UNAVAILABLE, "not my key");
      return next();
    });
    expectError(await run("-w lin-kv --node-count 3", server, "1s n1 write [1 3]"), "no-final-answer");
  });

  test("fails a node that accepts writes and refuses reads", async () => {
    const server = refuseWhen(proxiedStore, ({ id }, type) => id === "n2" && type === "read");
    expectError(await run("-w lin-kv --node-count 3", server), "no-final-answer", "n2");
  });

  test("calms a network that is too slow for the nodes", async () => {
    const slowStore = wrap(proxiedStore, async (node, type, next) => {
      const start = node.runtime.now();
      const reply = await next();
      if (start > 4000 && node.runtime.now() - start > 100) throw new RpcError(0, `${type} took too long`);
      return reply;
    });
    const result = await run("-w lin-kv --node-count 1 --latency 100", slowStore);
    expect(result.results).toMatchObject({ "final-phase": { "valid?": true } });
  });
});

describe("kafka", () => {
  const args = "-w kafka --node-count 1 --rate 300";

  test("fails a node that acknowledges commits and lists none", async () => {
    const server = wrap(unreplicatedNodes.kafka, (_, type, next) =>
      type === kafka.commit_offsets.type ? undefined : next(),
    );
    expect(summarize(await run(args, server))).toEqual([
      false,
      "error lost-commit",
      "warning verdicts-differ",
    ]);
  });

  test("fails a node that keeps commits for each client, and names the two clients", async () => {
    const commitsByClient = new Map<string, Body>();
    const server = wrap(unreplicatedNodes.kafka, (_, type, next, request, context) => {
      const commits = commitsByClient.getOrInsert(Object(context).src, {});
      if (type === "list_committed_offsets") return { offsets: commits };
      if (type === "commit_offsets") Object.assign(commits, Object(request).offsets);
      return next();
    });
    const result = await run(args, server);
    expectError(result, "lost-commit");
    expect(result.findings[0]?.story.phrases.because[0]?.id).toBe("final-commit-of-other-client");
  });

  test("lets a node store its commits a while after it has acknowledged them", async () => {
    const server = wrap(unreplicatedNodes.kafka, (node, type, next) =>
      type === kafka.commit_offsets.type ? void node.sleep(2000).then(next) : next(),
    );
    expect((await run(args, server)).valid).toBe(true);
  });

  /** Keeps the commit that `choose` picks. */
  function chooseCommits(choose: (old: number, offset: number) => number): Server {
    const commits = new Map<string, number>();
    return wrap(createProxiedLog(false), (_, type, next, request) => {
      if (type === "list_committed_offsets") return { offsets: Object.fromEntries(commits) };
      if (type !== "commit_offsets") return next();
      for (const [key, offset] of Object.entries<number>(Object(request).offsets))
        commits.set(key, choose(commits.get(key) ?? offset, offset));
      return undefined;
    });
  }

  test("fails a node that keeps only the first commit of a key", async () => {
    const result = await run(
      args,
      chooseCommits((old) => old),
    );
    expectError(result, "lost-commit");
    expect(result.findings[0]?.story.phrases.headline.id).toBe("final-commit-outdated");
  });

  test("passes a node in which the last commit wins, even if it is lower", async () => {
    expect(
      (
        await run(
          args,
          chooseCommits((_, offset) => offset),
        )
      ).valid,
    ).toBe(true);
  });

  test.each([
    ["", false, "error poll-skips-first"],
    [" --maelstrom-compat", true, "warning poll-skips-first"],
  ])("judges a poll that starts past an acknowledged message%s", async (flags, valid, finding) => {
    const server = wrap(unreplicatedNodes.kafka, ({ runtime }, type, next) =>
      type === "poll" && runtime.now() < 3000 ? { msgs: { 1: [[1, 2]] } } : next(),
    );
    const sends = ['0s n0 send [[:send "1" 1]]', '0.5s n0 send [[:send "1" 2]]'];
    const result = await run(args + flags, server, ...sends, '1s n0 assign ["1"]', "2s n0 poll [[:poll]]");
    expect(summarize(result).slice(0, 2)).toEqual([valid, finding]);
  });

  test("lets a node take a commit of offset 0 for none", async () => {
    const server = wrap(unreplicatedNodes.kafka, (_, type, next) =>
      type === kafka.commit_offsets.type ? undefined : next(),
    );
    const send = (message: number) => `${message}s n0 send [[:send "1" ${message}]]`;
    expect((await run(args, server, send(1))).valid).toBe(true);
    const result = await run(args, server, send(1), send(2));
    expectError(result, "lost-commit");
    const story = result.findings[0]?.story.steps.map(({ sentence }) => sentence).join("\n");
    expect(story).toContain('"commit_offsets": offsets {"1":1}');
    expect(story).toContain('"list_committed_offsets": keys ["1"]');
  });

  test("gives a node that returns one message per poll the time to return a long log", async () => {
    const server = wrap(unreplicatedNodes.kafka, async (_, type, next) => {
      const reply = await next();
      if (type !== "poll") return reply;
      const logs = Object.entries<readonly Json[]>(Object(reply).msgs);
      return { msgs: Object.fromEntries(logs.map(([key, log]) => [key, log.slice(0, 1)])) };
    });
    const sends = Array.from({ length: 100 }, (_, value) => `0s n0 send [[:send "1" ${value}]]`);
    expect(summarize(await run(args, server, ...sends))).toEqual([true]);
  });

  test("warns of a node that does not list the commits of another", async () => {
    const script = [
      '0s n0 send [[:send "1" 1]]',
      '0s n0 send [[:send "1" 2]]',
      '1s n0 assign ["1"]',
      "2s n0 poll [[:poll]]",
    ];
    const runLog = (recovery: number, isShared: boolean) =>
      run(
        `-w kafka --node-count 2 --concurrency 1n --recovery ${recovery}`,
        createProxiedLog(isShared),
        ...script,
      );
    expect(summarize(await runLog(10, false))).toEqual([true, "warning unshared-commit"]);
    expect(summarize(await runLog(10, true))).toEqual([true]);
    // A commit may still be on its way after so short a recovery.
    expect(summarize(await runLog(1, false))).toEqual([true]);
  });

  test.each([
    ["a kill", ["0.05-0.1s kill n1"]],
    ["a power loss", ["0.05-0.1s power-loss n1"]],
    ["a kill whose node restarts only afterwards", ["0.05-3.9s kill n1"]],
    ["a kill, and before a pause", ["0.05-0.1s kill n1", "3.5-3.6s pause n1"]],
  ])("fails a node that loses a commit made after %s", async (_, faults) => {
    const server = wrap(unreplicatedNodes.kafka, (node, type, next) =>
      type === kafka.commit_offsets.type && node.runtime.now() < 3000 ? undefined : next(),
    );
    const operations = [
      '1s n0 send [[:send "1" 1]]',
      '1.1s n0 send [[:send "1" 2]]',
      '1.2s n0 assign ["1"]',
      "2s n0 poll [[:poll]]",
    ];
    const result = await run("-w kafka --node-count 2 --concurrency 1n", server, ...faults, ...operations);
    expect(summarize(result)).toContain("error lost-commit");
  });

  test("does not ask a node for the commits that a kill has erased", async () => {
    const result = await run(args, unreplicatedNodes.kafka, "3.5-3.6s kill n0");
    expect(result.results).toMatchObject({ "final-phase": { "valid?": true } });
  });
});

describe("transactions under a weak model", () => {
  const args = `${WEAK_TRANSACTIONS} --node-count 2`;
  const copy = message<{ key: Json; value: Json }, Body>("copy");

  /** Sends each write to the peers once. A peer applies it if `accepts` says so. */
  function createReplica(accepts: (current: Json | undefined) => boolean): Server {
    return (node) => {
      const values = new Map<Json, Json>();
      node.on(copy, ({ key, value }) => {
        if (accepts(values.get(key))) values.set(key, value);
        return {};
      });
      node.serve(txnRwRegister, {
        txn({ txn }) {
          const written = new Map<Json, Json>();
          const steps = txn.map((step): TxnReadRegister | TxnWrite => {
            const [f, key, value] = step;
            if (f === "r") return [f, key, values.get(key) ?? null];
            values.set(key, value);
            written.set(key, value);
            return step;
          });
          for (const [key, value] of written) {
            for (const peer of node.peers) node.rpc(peer, copy, { key, value }).catch(() => {});
          }
          return { txn: steps };
        },
      });
    };
  }

  test("fail if a write in the quiet cluster does not reach every node", async () => {
    expectError(await run(args, unreplicatedNodes["txn-rw-register"]), "unread-write");
  });

  test("fail if a replica takes only the first write of a key", async () => {
    const server = createReplica((current) => current === undefined);
    const result = await run(args, server);
    expectError(result, "unread-write");
    expect(result.findings[0]?.story.phrases.because[0]?.id).toBe("final-overwrite-unread");
  });

  type Write = { key: Json; value: Json; writtenAt: number };
  const batch = message<{ writes: Write[] }, Body>("batch");

  /** Every 100 ms, sends the writes that `select` picks from the transactions since the last batch. */
  function createBatcher(select: (transactions: Write[][]) => Write[]): Server {
    return (node) => {
      const values = new Map<Json, Json>();
      const transactions: Write[][] = [];
      node.on(batch, ({ writes }) => {
        for (const { key, value } of writes) values.set(key, value);
        return {};
      });
      node.every(100, () => {
        const writes = select(transactions.splice(0));
        for (const peer of node.peers) node.rpc(peer, batch, { writes }).catch(() => {});
      });
      node.serve(txnRwRegister, {
        txn({ txn }) {
          const writes: Write[] = [];
          const steps = txn.map((step): TxnReadRegister | TxnWrite => {
            const [f, key, value] = step;
            if (f === "r") return [f, key, values.get(key) ?? null];
            values.set(key, value);
            writes.push({ key, value, writtenAt: Math.floor(node.runtime.now()) });
            return step;
          });
          if (writes.length > 0) transactions.push(writes);
          return { txn: steps };
        },
      });
    };
  }
  const ONE_READ = "0s n0 txn [[:r 1 nil]]";

  test.each<[string, (transactions: Write[][]) => Write[]]>([
    ["the first write of a transaction", (all) => all.flatMap((writes) => writes.slice(0, 1))],
    ["the last write of a transaction", (all) => all.flatMap((writes) => writes.slice(-1))],
    ["the first transaction of a batch", (all) => all[0] ?? []],
    ["the last transaction of a batch", (all) => all.at(-1) ?? []],
  ])("fail if a node replicates only %s", async (_, select) => {
    expectError(await run(args, createBatcher(select), ONE_READ), "unread-write");
  });

  test.each([1, 4])("pass if a node identifies transactions of length %i by the clock", async (length) => {
    const server = createBatcher((all) => {
      const byTime = new Map(all.map((writes) => [writes[0]?.writtenAt, writes]));
      return [...byTime.values()].flat();
    });
    const result = await run(`${args} --max-txn-length ${length}`, server, ONE_READ);
    expect(summarize(result)).toEqual([true]);
  });

  test("get only a warning if replicas keep different writes of a key", async () => {
    const server = createReplica(() => true);
    const script = ["1s n0 txn [[:w 1 1]]", "1s n1 txn [[:w 1 2]]"];
    const result = await run(`${args} --latency 10`, server, ...script);
    expect(summarize(result)).toEqual([true, "warning diverged-replicas"]);
    expect(result.findings[0]?.story.phrases.headline.id).toBe("txn-replicas-diverge");
  });

  test("fail if a partition loses a write for good", async () => {
    const result = await run(
      args,
      createReplica(() => true),
      "1-3s cut n0",
      "2s n0 txn [[:w 1 1]]",
    );
    expectError(result, "unread-write", "n1");
    expect(result.findings[0]?.story.phrases.headline.id).toBe("final-key-empty");
  });

  test("fail if a node resends a lost write only with its next write", async () => {
    const server: Server = (node) => {
      const values = new Map<Json, Write>();
      node.on(batch, ({ writes }) => {
        for (const write of writes) {
          if (write.writtenAt > (values.get(write.key)?.writtenAt ?? -1)) values.set(write.key, write);
        }
        return {};
      });
      node.serve(txnRwRegister, {
        txn({ txn }) {
          const steps = txn.map((step): TxnReadRegister | TxnWrite => {
            const [f, key, value] = step;
            if (f === "r") return [f, key, values.get(key)?.value ?? null];
            values.set(key, { key, value, writtenAt: node.runtime.now() });
            return step;
          });
          if (txn.some(([f]) => f === "w")) {
            for (const peer of node.peers)
              node.rpc(peer, batch, { writes: [...values.values()] }).catch(() => {});
          }
          return { txn: steps };
        },
      });
    };
    const script = ["1-3s cut n0", "2s n0 txn [[:w 1 1]]", "2s n1 txn [[:w 2 1]]"];
    expectError(await run(args, server, ...script), "unread-write");
  });

  /** Keeps the database in lin-kv, but answers read-only transactions from the last snapshot that it saw. */
  const snapshotReader: Server = (node) => {
    let snapshot: Body = {};
    const key = "root";
    node.serve(txnRwRegister, {
      async txn({ txn }) {
        for (;;) {
          const from = snapshot;
          const to = { ...from };
          const steps = txn.map((step): TxnReadRegister | TxnWrite => {
            const [f, register, value] = step;
            if (f === "r") return [f, register, to[String(register)] ?? null];
            to[String(register)] = value;
            return step;
          });
          if (txn.every(([f]) => f === "r")) return { txn: steps };
          try {
            await node.rpc("lin-kv", message<Body, Body>("cas"), {
              key,
              from,
              to,
              create_if_not_exists: true,
            });
            snapshot = to;
            return { txn: steps };
          } catch {
            snapshot = Object((await node.rpc("lin-kv", linKvWorkload.read, { key })).value);
          }
        }
      },
    });
  };

  test.each([2, 5])("pass on %i nodes that refresh their snapshots only when they write", async (count) => {
    const serializable = `-w txn-rw-register --consistency-models serializable --node-count ${count}`;
    const result = await run(serializable, snapshotReader, "1s n0 txn [[:w 1 1]]", "2s n1 txn [[:w 2 1]]");
    expect(summarize(result)).toEqual([true]);
  });

  test("pass if a write arrives only during the final phase", async () => {
    const script = ["0.1s n0 txn [[:w 1 1]]", "0s delay n0->n1 8s"];
    expect(
      summarize(
        await run(
          args,
          createReplica(() => true),
          ...script,
        ),
      ),
    ).toEqual([true]);
  });

  test("are told of the stale read if they differ because they read from seq-kv", async () => {
    const server: Server = (node) =>
      node.serve(txnRwRegister, {
        async txn({ txn }) {
          const steps: (TxnReadRegister | TxnWrite)[] = [];
          for (const step of txn) {
            const [f, key, value] = step;
            if (f === "w") {
              await node.rpc("seq-kv", linKvWorkload.write, { key, value });
              steps.push(step);
            } else {
              const reply = await node
                .rpc("seq-kv", linKvWorkload.read, { key })
                .catch(() => ({ value: null }));
              steps.push([f, key, reply.value]);
            }
          }
          return { txn: steps };
        },
      });
    const writes = Array.from({ length: 20 }, (_, value) => `0s n0 txn [[:w 1 ${value}]]`);
    const { findings } = await run(args, server, ...writes);
    const divergence = findings.find(({ kind }) => kind === "diverged-replicas");
    expect(divergence?.story.phrases.because[0]?.id).toBe("stale-service-read");
  });

  test("get no warning if messages are delayed for longer than the main phase", async () => {
    const server = createReplica(() => true);
    const script = ["0.1s n0 txn [[:w 1 1]]", "3s n1 txn [[:r 1 nil]]", "0s delay n0->n1 8s"];
    const result = await run(`${args} --recovery 10`, server, ...script);
    expect(summarize(result)).toEqual([true]);
  });

  test("fail if a kill erases a store in memory", async () => {
    const result = await run(
      `${WEAK_TRANSACTIONS} --node-count 1`,
      unreplicatedNodes["txn-rw-register"],
      "3-3.1s kill n0",
    );
    expectError(result, "unread-write");
  });
});

const spread = message<{ values: Json[] }, Body>("spread");

/** Sends all its values to each peer, with a pause after each acknowledgement. */
function createGossiper(pauseMs: number): Server {
  return (node) => {
    const known = new Set<Json>();
    node.on(spread, ({ values }) => {
      for (const value of values) known.add(value);
      return {};
    });
    async function keepSending(peer: string): Promise<void> {
      for (;;) {
        await node.sleep(pauseMs);
        await node.rpc(peer, spread, { values: [...known] });
      }
    }
    node.serve(broadcast, {
      topology() {
        for (const peer of node.peers) keepSending(peer).catch(() => {});
      },
      broadcast: ({ message }) => void known.add(message),
      read: () => ({ messages: [...known] }),
    });
  };
}

const UPDATES = [
  ["broadcast", "broadcast"],
  ["g-set", "add"],
  ["g-counter", "add"],
  ["pn-counter", "add"],
  ["kafka", "send"],
  ["lin-kv", "cas"],
] as const;

function listAskedAgain({ run }: RunResult): readonly unknown[] {
  const invocations = run.history.filter((op) => op.type === "invoke" && isAskedAgain(op));
  return invocations.map(({ value }) => value);
}

function expectRefusal(result: RunResult, type: string): void {
  expect(result.results).toMatchObject({ "final-phase": { "valid?": false }, "valid?": false });
  const finding = result.findings.find(({ kind }) => kind === "no-final-answer");
  expect(finding?.story.phrases.headline).toMatchObject({ params: { type } });
  expect(finding?.story.phrases.because.map(({ id }) => id)).toContain("final-request-refused-by-all");
}

describe("a type of request that gets errors", () => {
  const REPLICATED = "-w broadcast --node-count 3";

  /** Refuses broadcasts from 2 s on, unless `mayServe` says otherwise. */
  function refuseBroadcasts(mayServe: (node: Node) => boolean): Server {
    return refuseWhen(createGossiper(100), (node, type) => {
      return type === "broadcast" && node.runtime.now() > 2000 && !mayServe(node);
    });
  }

  describe.each([...UPDATES, ["kafka", "commit_offsets"] as const])("in %s, %s", (workload, type) => {
    const args = `-w ${workload} --node-count 1`;
    const refuseUntil = (untilMs: number): Server =>
      refuseWhen(unreplicatedNodes[workload], ({ runtime }, each) => {
        return each === type && runtime.now() > 2000 && runtime.now() < untilMs;
      });

    test("fails the node if it never succeeds again", async () => {
      expectRefusal(await run(args, refuseUntil(Infinity)), type);
    });

    test("is not asked again once it has succeeded", async () => {
      expect(listAskedAgain(await run(args, refuseUntil(2500)))).toEqual([]);
    });

    test("leaves the node seconds after the recovery to succeed", async () => {
      const result = await run(args, refuseUntil(14_000));
      expect(result.results).toMatchObject({ "final-phase": { "valid?": true } });
    });
  });

  test("fails a cluster in which every node refuses it", async () => {
    expectRefusal(
      await run(
        REPLICATED,
        refuseBroadcasts(() => false),
      ),
      "broadcast",
    );
  });

  test("fails a node that refuses it, although another serves it", async () => {
    const result = await run(
      REPLICATED,
      refuseBroadcasts(({ id }) => id !== "n2"),
    );
    expect(result.valid).toBe(false);
    expect(result.findings.find(({ kind }) => kind === "no-final-answer")?.node).toBe("n2");
  });

  test("passes at the first success, if the workload allows a leader", async () => {
    const server = refuseWhen(proxiedStore, ({ id }, type) => type === "cas" && id !== "n1");
    const result = await run("-w lin-kv --node-count 3", server);
    expect(result.valid).toBe(true);
    expect(listAskedAgain(result)).toHaveLength(2);
  });

  test("does not fail the run of an older release, which ended at the first error", async () => {
    const argv = `${OPTIONS} ${REPLICATED}`.split(" ");
    const { run: whole } = await run(
      REPLICATED,
      refuseBroadcasts(() => false),
    );
    const copies = whole.events.filter((event) => event.kind === "op" && isAskedAgain(event.op));
    // Each of the three nodes has one invocation and one completion.
    const laterCopies = new Set(copies.slice(6));
    const end = whole.events.findIndex((event) => laterCopies.has(event));
    const events = whole.events.slice(0, end);
    const config = { options: parseTestArguments(argv), seed: 1 };
    const { results } = await judgeSimulation(config, { events, stopReason: null });
    expect(results["valid?"]).toBe(true);
  });

  test("does not fail if the leader has no client before the final phase", async () => {
    const server = refuseWhen(proxiedStore, ({ id }) => id !== "n2");
    const options = parseTestArguments([
      ..."-w lin-kv --module any --node-count 3 --concurrency 1".split(" "),
      "--at",
      "1s n0 write [1 1]",
    ]);
    const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
    expect(outcome).toMatchObject({
      judged: { valid: "unknown" },
      results: { "final-phase": { "valid?": true } },
    });
  });

  test("passes if a follower that refused the earlier questions has become the leader", async () => {
    const server = refuseWhen(
      proxiedStore,
      ({ id, runtime }) => id !== (runtime.now() < 16_000 ? "n0" : "n1"),
    );
    expect((await run("-w lin-kv --node-count 3", server)).valid).toBe(true);
  });

  test("passes nodes that would abort each other if they were asked at once", async () => {
    let activeCount = 0;
    const server = wrap(
      refuseBroadcasts(({ runtime }) => runtime.now() > 4500),
      async (node, type, next) => {
        if (type !== "broadcast" || node.runtime.now() < 4500) return next();
        activeCount += 1;
        await node.sleep(10);
        const hasRival = activeCount > 1;
        await node.sleep(10);
        activeCount -= 1;
        if (hasRival) throw new RpcError(UNAVAILABLE, "conflict");
        return next();
      },
    );
    const result = await run(REPLICATED, server);
    expect(result.valid).toBe(true);
    expect(listAskedAgain(result)).toHaveLength(3);
  });

  test.each([20, 22])("takes the error %i of a cas for a success", async (code) => {
    const server = wrap(unreplicatedNodes["lin-kv"], ({ runtime }, type, next) => {
      if (type !== "cas" || runtime.now() < 2000) return next();
      throw new RpcError(runtime.now() < 4500 ? UNAVAILABLE : code, "refused");
    });
    const result = await run("-w lin-kv --node-count 1", server);
    expect(result.valid).toBe(true);
    expect(listAskedAgain(result)).toHaveLength(1);
  });

  test("passes a store that has an error code of its own for a cas that finds another value", async () => {
    const server = wrap(proxiedStore, (_, type, next) =>
      type === "cas" ? Promise.resolve(next()).catch(() => Promise.reject(new RpcError(14, "no"))) : next(),
    );
    const script = ["1s n0 write [7 3]", "2s n0 cas [7 [3 4]]", "3s n0 cas [7 [1 2]]"];
    const result = await run("-w lin-kv --node-count 1", server, ...script);
    expect(result.valid).toBe(true);
    expect(listAskedAgain(result)).toHaveLength(1);
  });

  test.each([
    ["all messages are committed", [], 0],
    ["a message is not committed", ['3s n0 send [[:send "2" 3]]', '3s n0 send [[:send "2" 4]]'], 1],
  ])("passes a log whose commits must advance each key, if %s", async (_, laterSends, copyCount) => {
    const committed = new Map<string, number>();
    const server = wrap(unreplicatedNodes.kafka, (_, type, next, request) => {
      if (type !== "commit_offsets") return next();
      const offsets = Object.entries<number>(Object(request).offsets);
      if (offsets.some(([key, offset]) => offset <= (committed.get(key) ?? 0))) throw new RpcError(14, "old");
      for (const [key, offset] of offsets) committed.set(key, offset);
      return next();
    });
    const sends = ['0s n0 send [[:send "1" 1]]', '0s n0 send [[:send "1" 2]]'];
    const script = [...sends, '1s n0 assign ["1"]', "2s n0 poll [[:poll]]", ...laterSends];
    const result = await run("-w kafka --node-count 1 --concurrency 1", server, ...script);
    expect(result.results).toMatchObject({ "final-phase": { "valid?": true } });
    expect(listAskedAgain(result)).toHaveLength(copyCount);
  });

  test("does not ask again after a cas that has found another value", async () => {
    const script = ["1s n0 write [7 3]", "2s n0 cas [7 [3 4]]", "3s n0 cas [7 [1 2]]"];
    expect(listAskedAgain(await run("-w lin-kv --node-count 1", proxiedStore, ...script))).toEqual([]);
  });

  test("passes a log that refuses a commit of old offsets", async () => {
    const server = wrap(unreplicatedNodes.kafka, (_, type, next, request) => {
      if (type === "commit_offsets" && Object(request).offsets["1"] === 0) throw new RpcError(14, "old");
      return next();
    });
    const script = ['0s n0 send [[:send "1" 1]]', '1s n0 assign ["1"]', "2s n0 poll [[:poll]]"];
    const result = await run(
      "-w kafka --node-count 1 --concurrency 1",
      server,
      ...script,
      '3s n0 send [[:send "1" 2]]',
    );
    expect(result.results).toMatchObject({ "final-phase": { "valid?": true } });
  });
});

describe("a type of request that hangs", () => {
  const never = new Promise<never>(() => {});

  function hangWhen(
    server: Server,
    shouldHang: (node: Node, type: string, request: Body) => boolean,
  ): Server {
    return wrap(server, (node, type, next, request) =>
      shouldHang(node, type, Object(request)) ? never : next(),
    );
  }

  function hangBetween(server: Server, hungType: string, fromMs: number, untilMs = Infinity): Server {
    return hangWhen(server, ({ runtime }, type) => {
      return type === hungType && fromMs < runtime.now() && runtime.now() < untilMs;
    });
  }

  function expectHang(result: RunResult, type: string): void {
    expect(result.results).toMatchObject({
      workload: { "valid?": true },
      "final-phase": { "valid?": false },
    });
    const finding = result.findings.find(({ kind }) => kind === "no-final-answer");
    expect(finding?.story.phrases.headline).toMatchObject({ params: { type } });
    expect(result.findings.map(({ kind }) => kind)).not.toContain("unresponsive");
    const errors = result.findings.filter(({ severity }) => severity === "error");
    expect(errors.filter((error) => !getTraits(error).mayBeDueToLoad)).toEqual([]);
  }

  describe.each(UPDATES)("in %s", (workload, type) => {
    const args = `-w ${workload} --node-count 1`;
    const server = unreplicatedNodes[workload];

    test("fails the node if it hangs for good", async () => {
      expectHang(await run(args, hangBetween(server, type, 2000)), type);
    });

    test("is asked once more, which no other checker sees, if the node has recovered", async () => {
      const result = await run(args, hangBetween(server, type, 2000, 4500));
      expect(listAskedAgain(result)).toMatchObject([{ type }]);
      expect(result.valid).toBe(true);
      expect(result.results).not.toHaveProperty(["stats", "by-f", ASK_AGAIN]);
    });

    test("fails the node if it refuses the type instead in the end", async () => {
      const hanging = hangBetween(server, type, 2000, 4500);
      const refusing = refuseWhen(hanging, (node, each) => each === type && node.runtime.now() >= 4500);
      const result = await run(args, refusing);
      expectRefusal(result, type);
      const copies = listAskedAgain(result).map((copy) => JSON.stringify(copy));
      const hasOwnValues = ["broadcast", "g-set", "kafka"].includes(workload);
      // A repeated cas changes once, after an error, so lin-kv has two distinct requests.
      const sharedCount = workload === "lin-kv" ? 2 : 1;
      expect(new Set(copies).size).toBe(hasOwnValues ? copies.length : sharedCount);
    });
  });

  test("fails a log whose sends hang for only one key, and sends no message twice", async () => {
    const server = hangWhen(unreplicatedNodes.kafka, (_, type, { key }) => type === "send" && key === "8");
    const result = await run("-w kafka --node-count 1", server);
    expectHang(result, "send");
    const [first, second] = listAskedAgain(result);
    expect([first, second]).toMatchObject([{ key: "8" }, { key: "8" }]);
    expect(first).not.toEqual(second);
  });

  test("fails a node whose polls hang unless they have no keys", async () => {
    const server = hangWhen(createProxiedLog(true), ({ id }, type, { offsets }) => {
      return id === "n1" && type === "poll" && Object.keys(Object(offsets)).length > 0;
    });
    expectHang(await run("-w kafka --node-count 2", server), "poll");
  });

  test("fails a node whose commits hang, although its polls return", async () => {
    const server = hangWhen(
      createProxiedLog(false),
      ({ id }, type) => id === "n1" && type === "commit_offsets",
    );
    expectHang(await run("-w kafka --node-count 2", server), "commit_offsets");
  });

  test("passes a poll that waits for a new message", async () => {
    const server = wrap(unreplicatedNodes.kafka, async (_, type, next, request) => {
      const reply = await next();
      const hasKeys = type === "poll" && Object.keys(Object(request).offsets).length > 0;
      return hasKeys && !JSON.stringify(reply).includes("[[") ? never : reply;
    });
    const result = await run("-w kafka --node-count 1", server);
    expect(listAskedAgain(result)).toMatchObject([{ type: "poll" }]);
    expect(result.valid).toBe(true);
  });

  /**
   * From 2 s on, each add takes `durationMs`. The library drops such late replies unless `bypassesLibrary` is
   * set.
   */
  function slowDownAdds(durationMs: number, bypassesLibrary: boolean): Server {
    return wrap(unreplicatedNodes["g-counter"], async (node, type, next, _, context) => {
      if (type !== "add" || node.runtime.now() < 2000) return next();
      await node.sleep(durationMs);
      const reply = await next();
      if (!bypassesLibrary) return reply;
      const { src, msgId } = Object(context);
      node.runtime.send({ src: node.id, dest: src, body: { type: "add_ok", in_reply_to: msgId } });
      return never;
    });
  }

  test.each([
    ["replies while it is asked again", "--recovery 1", 12_000, true],
    ["has replied to all earlier requests", "--recovery 10", 14_000, true],
    ["drops a late reply while it is asked again", "--recovery 1", 12_000, false],
    ["has dropped the late replies to all earlier requests", "--recovery 10", 14_000, false],
  ])("passes a slow node that %s", async (_, recovery, durationMs, bypassesLibrary) => {
    const server = slowDownAdds(durationMs, bypassesLibrary);
    const result = await run(`-w g-counter --node-count 1 ${recovery}`, server);
    expect(listAskedAgain(result)).toHaveLength(2);
    expect(result.valid).toBe(true);
  });

  test("does not hide the workload of a bare history", async () => {
    const result = await run("-w kafka --node-count 1", hangBetween(unreplicatedNodes.kafka, "send", 2000));
    expect(inferWorkload(result.run.history, null)).toBe("kafka");
  });

  test("leaves Maelstrom's verdict and figures as they are", async () => {
    const server = hangBetween(unreplicatedNodes.broadcast, "broadcast", 2000);
    const args = `${OPTIONS} -w broadcast --node-count 1 --maelstrom-compat`.split(" ");
    async function measure(argv: readonly string[]) {
      const config = { options: parseTestArguments(argv), seed: 1, environment: inVirtualTime(server) };
      const { results } = await runAndJudge(config);
      return [results["valid?"], results.net, results.stats, results.workload];
    }
    expect(await measure([...args, "--final-phase"])).toEqual(await measure(args));
  });
});

describe("the figures", () => {
  const heartbeat = message<Body, Body>("heartbeat");
  const chattyIds: Server = (node) => {
    let count = 0;
    node.serve(uniqueIds, {
      async generate() {
        for (const peer of node.peers) await node.rpc(peer, heartbeat, {});
        return { id: `${node.id}-${count++}` };
      },
    });
    node.on(heartbeat, () => ({}));
  };

  test.each([
    ["broadcast --latency 100", createGossiper(1)],
    ["kafka --rate 300", createProxiedLog(true)],
    ["unique-ids", chattyIds],
  ])("equal those of a run without the final phase: %s", async (workload, server) => {
    async function measure(options: string) {
      const argv = `-w ${workload} --module any --node-count 2 --time-limit 4 --recovery 1 ${options}`;
      const config = { options: parseTestArguments(argv.trim().split(" ")), seed: 1 };
      const { results } = await runAndJudge({ ...config, environment: inVirtualTime(server) });
      const { "stable-latencies": latencies, "worst-realtime-lag": worstLag } = Object(results.workload);
      return [results.net, results.availability, results.stats, latencies, worstLag];
    }
    expect(await measure("")).toEqual(await measure("--no-final-phase"));
  });
});

describe("a final poll that outlasts its client", () => {
  /** n1 takes `durationMs` for the first of the final polls, and calls a service all the while. */
  function runSlowPoll(durationMs: number): Promise<RunResult> {
    let isSlow = true;
    const server = wrap(createProxiedLog(true), async (node, type, next, _, context) => {
      const start = node.runtime.now();
      const reply = await next();
      // Delay this reply so that the run continues after the final polls.
      if (node.id === "n1" && type === "list_committed_offsets") await node.sleep(4500);
      // Only a final poll has messages, because the script assigns no key.
      if (node.id !== "n1" || type !== "poll" || !isSlow || !JSON.stringify(reply).includes("["))
        return reply;
      isSlow = false;
      while (node.runtime.now() < start + durationMs) {
        await node.rpc("lin-kv", linKvWorkload.write, { key: 0, value: 0 });
        await node.sleep(100);
      }
      // The library would drop a reply that is so late.
      const { src, msgId } = Object(context);
      const body = { type: "poll_ok", msgs: {}, in_reply_to: msgId };
      node.runtime.send({ src: node.id, dest: src, body });
      return reply;
    });
    const script = ['0s n0 send [[:send "1" 1]]', '0s n0 send [[:send "1" 2]]'];
    return run("-w kafka --node-count 2", server, ...script);
  }

  test("is said to be still in progress when the run ends", async () => {
    const { valid, findings } = await runSlowPoll(60_000);
    expect(valid).toBe(true);
    expect(findings.map(({ story }) => story.phrases.headline.id)).toEqual(["request-still-in-progress"]);
  });

  test("fails the node only if Maelstrom would have seen its reply", async () => {
    expectError(await runSlowPoll(7000), "late-reply");
    expect(summarize(await runSlowPoll(12_000))).toEqual([true, "warning late-reply"]);
  });
});

describe("the recovery", () => {
  const heartbeat = message<Body, Body>("heartbeat");
  const findRecoveryEnd = (result: RunResult) =>
    (result.run.history.find(({ final }) => final)?.time ?? 0) / 1e9;
  const PROBED = ["echo", "unique-ids", "lin-kv", "txn-list-append", "txn-rw-register"] as const;

  async function runWithDefaultRecovery(args: string, server: Server): Promise<RunResult> {
    const options = parseTestArguments(`--module any --rate 50 --time-limit 4 ${args}`.split(" "));
    const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
    if (outcome.kind === "crashed") throw new Error(outcome.reason);
    return outcome.judged;
  }

  function withHeartbeats(server: Server): Server {
    return (node) => {
      server(node);
      node.on(heartbeat, () => ({}));
      node.every(20, () => void node.rpc(node.id, heartbeat, {}).catch(() => {}));
    };
  }

  test.each(PROBED)("of a correct node of %s ends at once in real time", async (workload) => {
    const argv = `-w ${workload} --bin any --node-count 1 --time-limit 4`.split(" ");
    const environment = inVirtualTime(unreplicatedNodes[workload]);
    const { events, results } = await runAndJudge({
      options: parseTestArguments(argv),
      seed: 1,
      environment,
    });
    expect(results["valid?"]).toBe(true);
    expect(events.at(-1)?.at).toBeLessThan(5e9);
  });

  test.each(workloadNames)("of a busy node of %s ends early only if Maelstrom has none", async (workload) => {
    const server = withHeartbeats(unreplicatedNodes[workload]);
    const result = await runWithDefaultRecovery(`-w ${workload} --node-count 1`, server);
    expect(result.valid).toBe(true);
    expect(findRecoveryEnd(result) < 5).toBe(PROBED.some((name) => name === workload));
  });

  test("of a quiet node takes its full time in virtual time, which exposes slow timers", async () => {
    const result = await runWithDefaultRecovery("-w lin-kv --node-count 1", unreplicatedNodes["lin-kv"]);
    expect(findRecoveryEnd(result)).toBeCloseTo(14, 0);
  });

  test("takes its full time in virtual time if --recovery is given", async () => {
    const result = await run("-w echo --node-count 1 --recovery 10", withHeartbeats(unreplicatedNodes.echo));
    expect(findRecoveryEnd(result)).toBeCloseTo(14, 0);
  });

  test("takes its full time, and no more, if the nodes never agree", async () => {
    const server = withHeartbeats(unreplicatedNodes["txn-rw-register"]);
    const result = await runWithDefaultRecovery(`${WEAK_TRANSACTIONS} --node-count 2`, server);
    expect(result.valid).toBe(false);
    expect(findRecoveryEnd(result)).toBeCloseTo(14, 0);
  });

  test("does not wait beyond its time for a node that hangs", async () => {
    const server = wrap(withHeartbeats(unreplicatedNodes.echo), (node, _, next) =>
      node.runtime.now() > 4200 ? new Promise(() => {}) : next(),
    );
    const result = await runWithDefaultRecovery("-w echo --node-count 1", server);
    expect(result.valid).toBe(false);
    expect(findRecoveryEnd(result)).toBeCloseTo(14, 0);
  });
});

describe("counters with an add of unknown outcome", () => {
  const totals = message<{ total: number }, Body>("totals");

  /** n0 fails an add after counting it, and tells n1 of it after `delayMs`. */
  function runCounters(delayMs: number, flags = ""): Promise<RunResult> {
    const server: Server = (node) => {
      let value = 0;
      node.on(totals, ({ total }) => {
        value = Math.max(value, total);
        return {};
      });
      node.serve(gCounter, {
        async add({ delta }) {
          value += delta;
          const share = () => node.rpc("n1", totals, { total: value });
          if (delta === 1) return void (await share());
          void node.sleep(delayMs).then(share);
          throw new RpcError(13, "failed halfway");
        },
        read: () => ({ value }),
      });
    };
    return run(`-w g-counter --node-count 2 ${flags}`.trim(), server, "1s n0 add 1", "2s n0 add 5");
  }

  test("fail if they never agree", async () => {
    const result = await runCounters(100_000);
    expect(result.valid).toBe(false);
    expect(summarize(result).filter((line) => /disagreement/.test(String(line)))).toEqual([
      "error disagreement",
    ]);
  });

  test("pass if they agree before the deadline", async () => {
    const result = await runCounters(9000);
    expect(result.valid).toBe(true);
    expect(summarize(result)).not.toContain("warning disagreement");
  });

  test("get a warning in Maelstrom's test", async () => {
    const result = await runCounters(100_000, "--maelstrom-compat");
    expect(result.valid).toBe(true);
    expect(summarize(result)).toContain("warning disagreement");
  });
});

describe("a type of request that fails throughout the main phase", () => {
  const server = refuseWhen(
    unreplicatedNodes["lin-kv"],
    ({ runtime }, type) => type === "cas" && runtime.now() < 4500,
  );

  test("leaves the verdict unknown if it succeeds in the final phase", async () => {
    const { valid, findings } = await run("-w lin-kv --node-count 1", server);
    expect(valid).toBe("unknown");
    expect(findings.map(({ kind }) => kind)).toEqual(["never-ok", "verdicts-differ"]);
  });

  test("leaves the verdict unknown if it timed out, and succeeds in the final phase", async () => {
    const slow = wrap(unreplicatedNodes["lin-kv"], ({ runtime }, type, next) =>
      type === "cas" && runtime.now() < 5000 ? new Promise(() => {}) : next(),
    );
    expect((await run("-w lin-kv --node-count 1", slow)).valid).toBe("unknown");
  });

  test("fails in Maelstrom's test", async () => {
    expect((await run("-w lin-kv --node-count 1 --maelstrom-compat", server)).valid).toBe(false);
  });

  test("fails in a challenge's official test", async () => {
    const late = refuseWhen(unreplicatedNodes.echo, ({ runtime }) => runtime.now() < 11_000);
    const options = parseTestArguments("-w echo --module any --node-count 1 --time-limit 10".split(" "));
    const { results } = await runAndJudge({ options, seed: 1, environment: inVirtualTime(late) });
    expect(results).toMatchObject({ stats: { "valid?": false }, "final-phase": { "valid?": true } });
  });
});

describe("a counter whose only add fails before the final phase", () => {
  const ADD = "1s n0 add 7";

  function failAdds(fail: () => unknown): Server {
    return wrap(unreplicatedNodes["g-counter"], ({ runtime }, type, next) =>
      type === "add" && runtime.now() < 1500 ? fail() : next(),
    );
  }
  const refusing = failAdds(() => Promise.reject(new RpcError(UNAVAILABLE, "no store")));

  test.each([
    ["an error", refusing],
    ["a timeout", failAdds(() => new Promise(() => {}))],
  ])("passes if a scripted fault can explain %s", async (_, server) => {
    const result = await run("-w g-counter --node-count 1", server, ADD, "0.5-0.6s pause n0");
    expect(result.valid).toBe(true);
  });

  test("is unknown without a fault, and a finding says why", async () => {
    const { valid, findings } = await run("-w g-counter --node-count 1", refusing, ADD);
    expect(valid).toBe("unknown");
    expect(findings.map(({ kind }) => kind)).toContain("never-ok");
  });
});

test("a node without a client of its own is tested too", async () => {
  const server = refuseWhen(createGossiper(100), ({ id }) => id === "n2");
  expectError(await run("-w broadcast --node-count 3 --concurrency 1", server), "no-final-answer", "n2");
});

test("a script with a fault fails a node that never answers", async () => {
  const server = wrap(unreplicatedNodes.echo, () => new Promise(() => {}));
  const result = await run("-w echo --node-count 2", server, '0s n0 echo "hi"', "0-1s cut n0");
  expect(result.valid).toBe(false);
});

test("a node that refuses the final question, and hangs on its last attempt, is reported for refusing", async () => {
  const args = "-w lin-kv --node-count 1";
  const isLate = (node: Node) => node.runtime.now() > 4500;
  let refusalCount = 0;
  await run(
    args,
    refuseWhen(proxiedStore, (node) => isLate(node) && ++refusalCount > 0),
  );
  const hangsAtLast = wrap(refuseWhen(proxiedStore, isLate), (node, _type, next) => {
    if (isLate(node)) refusalCount -= 1;
    return refusalCount > 0 ? next() : new Promise(() => {});
  });
  const { findings } = await run(args, hangsAtLast);
  expect(findings.map(({ story }) => story.phrases.headline.id)).toEqual([
    "final-request-unanswered",
    "request-unanswered",
    "stricter-than-maelstrom",
  ]);
});
