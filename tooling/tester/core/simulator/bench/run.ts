/**
 * Benchmarks of the simulator's core. Run them with `pnpm bench`.
 *
 * The target for the first one is 0.2 s for 20 simulated seconds of five nodes.
 */

import { echo, type Json, message, type Node } from "@gossip-glomers/protocol";
import { copyReceivedBody, NS_PER_MS } from "@gossip-glomers/trace";
import {
  InProcessHost,
  Random,
  runSimulation,
  SimulatedNetwork,
  seconds,
  VirtualClock,
} from "../src/index.ts";
import { nodeGuard } from "../src/node.ts";
import { createEchoWorkload } from "../src/run/scenario.fixture.ts";

const ROUNDS = 5;

/**
 * Prints the fastest of several rounds, which is the one least disturbed by other processes.
 *
 * @param round - runs once, and returns the number of `unit`s that it processed
 * @returns the microseconds per unit
 */
async function measure(label: string, unit: string, round: () => Promise<number>): Promise<number> {
  let best = { ms: Number.POSITIVE_INFINITY, count: 0 };
  for (let i = 0; i < ROUNDS; i++) {
    const start = performance.now();
    const count = await round();
    const ms = performance.now() - start;
    if (ms < best.ms) best = { ms, count };
  }
  const formatCount = (value: number): string => Math.round(value).toLocaleString("en").padStart(9);
  const perSecond = formatCount((best.count / best.ms) * 1000);
  const elapsedMs = best.ms.toFixed(1).padStart(7);
  const count = formatCount(best.count);
  process.stdout.write(`${label.padEnd(52)} ${elapsedMs} ms ${count} ${unit}, ${perSecond} a second\n`);
  return (best.ms * 1000) / best.count;
}

const put = message<{ value: number }>("put");
const gossip = message<{ values: readonly number[] }>("gossip");

/** A node that sends each peer its unacknowledged values, ten times per second. */
function setUpGossipNode(node: Node): void {
  const known = new Set<number>();
  const acknowledged = new Map<string, Set<number>>();
  node.on(put, ({ value }) => {
    known.add(value);
    return {};
  });
  node.on(gossip, ({ values }) => {
    for (const value of values) known.add(value);
    return {};
  });
  node.onInit(() => {
    for (const peer of node.peers) {
      const acks = new Set<number>();
      acknowledged.set(peer, acks);
      node.every(100, async () => {
        const values = [...known].filter((value) => !acks.has(value));
        await node.rpc(peer, gossip, { values }, { timeoutMs: 1000 }).catch(() => {});
        for (const value of values) acks.add(value);
      });
    }
  });
}

const NODES = ["n0", "n1", "n2", "n3", "n4"];

/** 20 s of five gossiping nodes with 100 operations a second; returns the number of events. */
async function runGossipCluster(latency: number): Promise<number> {
  const clock = new VirtualClock();
  const random = Random.fromSeed(1);
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "exponential", mean: latency },
    random: random.split("latency"),
    trace: { write: () => {} },
  });
  network.attach("c0", () => {});
  const host = new InProcessHost({
    setup: setUpGossipNode,
    clock,
    random: random.split("nodes"),
    guard: nodeGuard,
  });
  const nodes = await Promise.all(
    NODES.map((name) => host.start(name, network, { log: () => {}, fault: () => {} })),
  );
  const send = (dest: string, body: Json) => network.send({ src: "c0", dest, body });
  for (const node of NODES) send(node, { type: "init", msg_id: 1, node_id: node, node_ids: NODES });
  for (let value = 0; value < 2000; value++) {
    const dest = NODES[value % NODES.length] ?? "n0";
    clock.schedule((1 + value * 10) * NS_PER_MS, () => send(dest, { type: "put", msg_id: 2 + value, value }));
  }
  await clock.run(new Promise<void>((resolve) => clock.schedule(20_000 * NS_PER_MS, resolve)));
  await Promise.all(nodes.map((node) => node.kill()));
  return clock.eventCount;
}

/** Bounces a message between two addresses. */
async function runPingPong(messages: number): Promise<number> {
  const clock = new VirtualClock();
  const latency = { distribution: "constant", mean: 1 } as const;
  const network = new SimulatedNetwork({
    clock,
    latency,
    random: Random.fromSeed(1),
    trace: { write: () => {} },
  });
  await clock.run(
    new Promise<void>((resolve) => {
      let remaining = messages;
      const bounce = (from: string, to: string) => () => {
        remaining -= 1;
        if (remaining === 0) resolve();
        else network.send({ src: from, dest: to, body: {} });
      };
      network.attach("n0", bounce("n0", "n1"));
      network.attach("n1", bounce("n1", "n0"));
      network.send({ src: "n0", dest: "n1", body: {} });
    }),
  );
  return messages;
}

/** Runs a whole 20 s test with three echo nodes and partitions, and returns the number of operations. */
async function runWholeTest(): Promise<number> {
  const clock = new VirtualClock();
  const random = Random.fromSeed(1);
  const trace = { write: () => {} };
  const latency = { distribution: "constant", mean: 0 } as const;
  const { history } = await runSimulation({
    workload: createEchoWorkload(Number.POSITIVE_INFINITY),
    nodes: ["n0", "n1", "n2"],
    concurrency: 3,
    rate: 1000,
    timeLimit: seconds(20),
    partitions: { interval: seconds(10) },
    clock,
    network: new SimulatedNetwork({ clock, latency, random: random.split("latency"), trace }),
    host: new InProcessHost({
      setup: setUpEchoNode,
      clock,
      random: random.split("nodes"),
      guard: nodeGuard,
    }),
    random,
    trace,
  });
  return history.length / 2;
}

function setUpEchoNode(node: Node): void {
  node.on(echo.echo, ({ echo: text }) => ({ echo: text }));
}

const body: Json = {
  type: "gossip",
  msg_id: 12_345,
  values: Array.from({ length: 20 }, (_, index) => index),
};

/**
 * Bodies of many shapes, some with numeric keys as in kafka. V8's speed on those depends on how they are
 * iterated.
 */
const bodies: readonly Json[] = [
  body,
  { type: "send", msg_id: 1, key: "7", msg: 4 },
  { type: "send_ok", in_reply_to: 1, offset: 9 },
  { type: "poll", msg_id: 2, offsets: { 7: 3, 12: 1 } },
  { type: "poll_ok", in_reply_to: 2, msgs: { 7: [[3, 4]], 12: [[1, 5]] } },
  { type: "txn", msg_id: 3, txn: [["r", 1, null]] },
  { type: "cas", msg_id: 4, key: "7", from: [1, 2], to: [1, 2, 3], create_if_not_exists: true },
];

async function runCopies(copy: (value: Json) => unknown, values: readonly Json[] = [body]): Promise<number> {
  for (let i = 0; i < 100_000; i++) copy(values[i % values.length] ?? null);
  return 100_000;
}

await measure("20 s of 5 nodes in virtual time, no latency", "events", () => runGossipCluster(0));
await measure("20 s of 5 nodes in virtual time, 50 ms mean latency", "events", () => runGossipCluster(50));
await measure("messages on the network alone", "messages", () => runPingPong(200_000));
const operationMicros = await measure("20 s of a whole test, 1000 operations a second", "ops", runWholeTest);
const jsonCopyMicros = await measure("copying a body by JSON.parse(JSON.stringify())", "copies", () =>
  runCopies((value) => JSON.parse(JSON.stringify(value))),
);
await measure("copying bodies of many shapes for a receiver", "copies", () =>
  runCopies(copyReceivedBody, bodies),
);
await measure("  the same by JSON.parse(JSON.stringify())", "copies", () =>
  runCopies((value) => JSON.parse(JSON.stringify(value)), bodies),
);
// Use a JSON copy as the unit of cost, because changes to the simulator do not affect its speed.
const ratio = (operationMicros / jsonCopyMicros).toFixed(1);
process.stdout.write(`an operation of the whole test costs as much as ${ratio} of these\n`);
