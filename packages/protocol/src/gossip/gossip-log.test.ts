import { expect, test } from "vitest";
import { createLogCluster } from "../../test/log-cluster.ts";
import { probe, type SentMessage } from "../testing/index.ts";
import { TestRuntime } from "../testing/test-runtime.ts";
import { GossipLog } from "./gossip-log.ts";

const OPTIONS = { intervalMs: 1_000, batchDelayMs: 100 };

test("an entry goes to the hub, and from there to every node", async () => {
  const { node, advance, recordGossip } = await createLogCluster(5, OPTIONS);
  await advance(3_000);
  node("n3").log.append(7);
  expect(await recordGossip(200)).toEqual(["n3>n0", "n0>n1", "n0>n2", "n0>n3", "n0>n4"]);
  expect(node("n4").values).toEqual([7]);
});

test("the hub forwards the entries of one batch delay together, and followers acknowledge in the next round", async () => {
  const { node, advance, recordGossip } = await createLogCluster(3, OPTIONS);
  await advance(3_200);
  node("n1").log.append(1);
  await advance(50);
  node("n2").log.append(2);
  expect(await recordGossip(70)).toEqual(["n2>n0", "n0>n1", "n0>n2"]);
  node("n0").log.append(3);
  expect(await recordGossip(99)).toEqual([]);
  expect(await recordGossip(580)).toEqual(["n0>n1", "n0>n2"]);
  expect(await recordGossip(500)).toEqual(["n1>n0", "n2>n0"]);
});

test("on a slow link, a push is sent once, and its ack gets no reply", async () => {
  const { node, advance, recordGossip } = await createLogCluster(2, { intervalMs: 100 }, 150);
  await advance(3_000);
  node("n0").log.append(7);
  expect(await recordGossip(2_000)).toEqual(["n0>n1", "n1>n0"]);
});

test("in a full mesh, a follower neither acknowledges nor forwards another's entry before its round", async () => {
  const { node, advance, recordGossip } = await createLogCluster(3, { ...OPTIONS, fullMesh: true });
  await advance(5_200);
  node("n2").log.append(7);
  expect(await recordGossip(100)).toEqual(["n2>n0", "n2>n1"]);
});

test("a restarted node sends its own saved entries even over a one-way link, and resends no others", async () => {
  const { node, advance, dropMessages, isolate } = await createLogCluster(2, OPTIONS);
  node("n0").log.append(1);
  await advance(3_000);
  isolate("n1");
  node("n1").log.append(2);
  await advance(100);
  await node("n1").testNode.restart();
  dropMessages(({ dest }) => dest === "n1");
  await advance(1_000);
  expect(node("n0").values).toEqual([1, 2]);
  const [firstPush] = node("n1").testNode.sent.filter(({ body }) => body.type === "gossip");
  expect(firstPush?.body.entries).toHaveLength(1);
});

test("of two concurrent entries, the later one by the wall clock has the greater timestamp", async () => {
  const { node, advance } = await createLogCluster(2, { intervalMs: 1_000 });
  let earlierTimestamp = 0;
  for (let value = 0; value < 100; value += 1) earlierTimestamp = node("n1").log.append(value);
  await advance(1);
  expect(node("n0").log.append(-1)).toBeGreaterThan(earlierTimestamp);
});

test("without a batch delay, entries wait for the next round and share its messages", async () => {
  const { node, advance, recordGossip } = await createLogCluster(3, { intervalMs: 1_000 });
  await advance(3_001);
  node("n1").log.append(1);
  node("n1").log.append(2);
  expect(await recordGossip(998)).toEqual([]);
  expect(await recordGossip(200)).toEqual(["n1>n0", "n0>n1", "n0>n2"]);
  expect(node("n2").values).toEqual([1, 2]);
});

test("equal replicas exchange only heartbeats", async () => {
  const { node, advance, recordGossip } = await createLogCluster(5, OPTIONS);
  node("n3").log.append(7);
  await advance(5_000);
  expect(await recordGossip(4_000)).toEqual([]);
  const heartbeats = await recordGossip(60_000);
  expect(heartbeats.length).toBeGreaterThan(0);
  expect(heartbeats.length).toBeLessThan(100);
});

test("the entries of lost messages are sent again", async () => {
  const { node, advance, dropMessages } = await createLogCluster(3, OPTIONS);
  let sentCount = 0;
  dropMessages(() => {
    sentCount += 1;
    return sentCount <= 3;
  });
  node("n1").log.append(7);
  await advance(5_000);
  expect(node("n2").values).toEqual([7]);
});

test("between peers in step, a message has one entry and no vector, however large the cluster", async () => {
  const { node, advance } = await createLogCluster(30, OPTIONS);
  await advance(6_000);
  for (const value of [7, 8]) {
    node("n3").log.append(value);
    await advance(200);
  }
  const message = node("n0").testNode.sent.findLast(({ dest }) => dest === "n9");
  expect(message?.body.entries).toEqual([[expect.any(Number), "n3", 8]]);
  expect(JSON.stringify(message?.body).length).toBeLessThan(150);
});

test("a gap is repaired within a round trip of the next message, and vectors then stop again", async () => {
  const { node, advance, isolate, heal } = await createLogCluster(3, OPTIONS);
  await advance(3_200);
  isolate("n2");
  node("n0").log.append(1);
  await advance(150);
  heal();
  node("n0").log.append(2);
  await advance(130);
  expect(node("n2").values).toEqual([1, 2]);
  node("n0").log.append(3);
  await advance(110);
  expect(node("n2").values).toEqual([1, 2, 3]);
  expect(node("n0").testNode.sent.findLast(({ dest }) => dest === "n2")?.body).not.toHaveProperty("since");
});

test("for a while after a loss on one link, the next batch repairs a loss on another", async () => {
  const { node, advance, isolate, heal, recordGossip } = await createLogCluster(3, OPTIONS);
  await advance(3_050);
  isolate("n1");
  node("n1").log.append(1);
  await advance(20);
  heal();
  node("n1").log.append(2);
  await advance(200);

  isolate("n2");
  node("n0").log.append(3);
  await advance(150);
  heal();
  node("n0").log.append(4);
  expect(await recordGossip(200)).toEqual(["n0>n1", "n0>n2"]);
  expect(node("n2").values).toEqual([1, 2, 3, 4]);

  await advance(2_000);
  node("n0").log.append(5);
  await advance(110);
  expect(node("n0").testNode.sent.at(-1)?.body).not.toHaveProperty("redundant");
});

test("in rounds, an overtaken packet makes later ones redundant, as they may be overtaken too", async () => {
  let latencyMs = 10;
  const { node, advance } = await createLogCluster(2, { intervalMs: 100 }, () => latencyMs);
  await advance(3_050);
  latencyMs = 150;
  node("n1").log.append(1);
  await advance(100);
  latencyMs = 10;
  node("n1").log.append(2);
  await advance(500);

  node("n0").log.append(3);
  await advance(100);
  expect(node("n0").testNode.sent.at(-1)?.body).toHaveProperty("redundant");
});

test("with a batch delay, a packet that was only overtaken makes no later one redundant", async () => {
  let latencyMs = 10;
  const { node, advance } = await createLogCluster(3, OPTIONS, () => latencyMs);
  await advance(3_200);
  latencyMs = 50;
  node("n1").log.append(1);
  await advance(1);
  latencyMs = 10;
  node("n1").log.append(2);
  await advance(200);

  node("n0").log.append(3);
  await advance(110);
  expect(node("n2").values).toEqual([1, 2, 3]);
  expect(node("n0").testNode.sent.filter(({ body }) => "redundant" in body)).toEqual([]);
});

test.each([
  { fault: "cut off", isDropped: ({ src, dest }: SentMessage) => src === "n2" || dest === "n2" },
  { fault: "deaf", isDropped: ({ dest }: SentMessage) => dest === "n2" },
  { fault: "mute", isDropped: ({ src }: SentMessage) => src === "n2" },
])("while a node is $fault, the entries sent grow in proportion to the time", async ({ isDropped }) => {
  async function countEntriesSent(seconds: number): Promise<number> {
    const { node, advance, dropMessages } = await createLogCluster(3, { intervalMs: 100 });
    const nodes = ["n0", "n1", "n2"].map(node);
    await advance(1_000);
    dropMessages(isDropped);
    for (let value = 0; value < seconds; value += 1) {
      for (const { log } of nodes) log.append(value);
      await advance(1_000);
    }
    return nodes.flatMap(({ testNode }) => testNode.sent).flatMap(({ body }) => body.entries ?? []).length;
  }
  // If each probe carried the whole backlog, running four times as long would send sixteen times as many
  // entries.
  expect(await countEntriesSent(120)).toBeLessThan(6 * (await countEntriesSent(30)));
});

test("entries keep crossing a link that works in one direction only", async () => {
  const { node, advance, dropMessages } = await createLogCluster(2, OPTIONS);
  await advance(3_000);
  dropMessages(({ src }) => src === "n1");
  for (let value = 0; value < 20; value += 1) {
    node("n0").log.append(value);
    await advance(2_000);
    expect(node("n1").values).toContain(value);
  }
});

test("a message that lacks an overdue ack makes the hub rewind, without waiting for a resync", async () => {
  const { node, advance, isolate, heal, recordGossip } = await createLogCluster(2, OPTIONS);
  await advance(3_200);
  isolate("n1");
  node("n0").log.append(1);
  await advance(650);
  heal();
  node("n1").log.append(2);
  expect(await recordGossip(145)).toEqual(["n1>n0", "n0>n1"]);
  expect(node("n1").values).toEqual([2, 1]);
});

test("a message that acknowledges the latest one makes nobody rewind, however late it comes", async () => {
  const { node, advance } = await createLogCluster(2, OPTIONS);
  await advance(5_200);
  node("n1").log.append(7);
  await advance(200);
  expect(node("n0").testNode.sent.at(-1)?.body).not.toHaveProperty("since");
});

test("a reply to a resync is acknowledged, so its entries are not sent again", async () => {
  const { node, advance, isolate, heal, recordGossip } = await createLogCluster(2, OPTIONS);
  await advance(3_600);
  isolate("n1");
  node("n0").log.append(1);
  await advance(150);
  heal();
  node("n0").log.append(2);
  expect(await recordGossip(2_000)).toEqual(["n0>n1", "n1>n0", "n0>n1", "n1>n0"]);
});

test("an unreachable node costs the hub one message per second", async () => {
  const { node, isolate, recordGossip } = await createLogCluster(3, OPTIONS);
  async function appendFor(seconds: number): Promise<string[]> {
    const routes: string[] = [];
    for (let value = 0; value < seconds * 10; value += 1) {
      node("n0").log.append(value);
      routes.push(...(await recordGossip(100)));
    }
    return routes;
  }
  isolate("n2");
  await appendFor(4);
  const routes = await appendFor(5);
  expect(routes.filter((route) => route === "n0>n2").length).toBeLessThanOrEqual(6);
  expect(routes.filter((route) => route === "n0>n1").length).toBeGreaterThan(20);
});

test("an idle period does not delay the entries that follow it", async () => {
  const { node, advance } = await createLogCluster(3, OPTIONS);
  node("n0").log.append(1);
  await advance(9_500);
  for (const value of [2, 3, 4]) {
    node("n0").log.append(value);
    await advance(200);
    expect(node("n1").values).toContain(value);
  }
});

test.each(["n0", "n1"])(
  "after a restart, %s recovers all entries by itself within half a second",
  async (id) => {
    const { node, advance, restart } = await createLogCluster(3, OPTIONS);
    node(id).log.append(7);
    await advance(2_000);
    await restart(id);
    await advance(500);
    expect(node(id).values).toEqual([7]);
  },
);

test.each([
  { cluster: "quiet", newValueCount: 0 },
  { cluster: "busy", newValueCount: 10 },
])("in a $cluster cluster, a backlog takes a round trip per message, and is sent once", async (row) => {
  const { node, advance, restart } = await createLogCluster(3, { ...OPTIONS, batchDelayMs: 150 }, 100);
  for (let value = 0; value < 17_000; value += 1) node("n0").log.append(value);
  await advance(4_500);
  const sentBefore = node("n0").testNode.sent.length;
  await restart("n2");
  node("n2").log.start();
  for (let step = 0; step < 10; step += 1) {
    if (step === 8) expect(node("n2").values.length).toBeGreaterThanOrEqual(17_000);
    await advance(100);
    if (step < row.newValueCount) node("n0").log.append(-1);
  }
  await advance(3_000);

  const messages = node("n0").testNode.sent.slice(sentBefore);
  const entries = messages.flatMap(({ dest, body }) => (dest === "n2" && body.entries) || []);
  expect(entries).toHaveLength(17_000 + row.newValueCount);
});

test("a node sends nothing right after init, when Maelstrom may still be launching the others", async () => {
  const { recordGossip } = await createLogCluster(3, OPTIONS);
  expect(await recordGossip(200)).toEqual([]);
});

test("a hub sends a heartbeat to a silent node, while it hears from the others", async () => {
  const { node, advance, isolate, recordGossip } = await createLogCluster(3, OPTIONS);
  await advance(3_000);
  isolate("n1");
  const routes: string[] = [];
  // Replay n2's heartbeat, out of step with n1. If all peers shared one heartbeat timer, each replay would
  // reset it.
  const heartbeat = node("n2").testNode.sent.findLast(({ body }) => "since" in body);
  if (heartbeat === undefined) throw new Error("n2 has not gossiped");
  for (let count = 0; count < 4; count += 1) {
    routes.push(...(await recordGossip(3_000)));
    node("n0").testNode.deliver("n2", heartbeat.body);
  }
  expect(routes).toContain("n0>n1");
});

test("rounds continue and timestamps rise after the wall clock jumps back", async () => {
  const { node, advance } = await createLogCluster(3, { intervalMs: 100 });
  const firstTimestamp = node("n1").log.append(1);
  await advance(250);
  node("n1").testNode.runtime.wallClockOffsetMs = -3_600_030;
  await advance(250);
  expect(node("n1").log.append(2)).toBeGreaterThan(firstTimestamp);
  await advance(250);
  expect(node("n2").values).toEqual([1, 2]);
});

test("an entry is delivered even if a restarted node has repeated its timestamp", async () => {
  const { node, advance, restart } = await createLogCluster(3, OPTIONS);
  const timestamp = node("n1").log.append(1);
  await advance(2_000);
  await restart("n1");
  node("n1").testNode.runtime.wallClockOffsetMs = -2_000;
  expect(node("n1").log.append(2)).toBe(timestamp);
  await advance(2_000);
  expect(node("n1").values).toEqual([2, 1]);
  expect(node("n2").values).toEqual([1, 2]);
});

test("duplicated and reordered messages do not multiply", async () => {
  const dice = new TestRuntime({ seed: 1 });
  const drawLatency = (): number => 50 + 600 * dice.random();
  const options = { intervalMs: 50, fullMesh: true };
  const { node, advance, dropMessages } = await createLogCluster(3, options, drawLatency);
  const entryCount = 150;
  // Each of the six links has a flush in every round, and each flush may cause a few replies.
  const maxMessages = 6 * entryCount * 4;
  let sentCount = 0;
  dropMessages(({ src, dest, body }) => {
    sentCount += 1;
    if (sentCount > maxMessages) return true;
    const { testNode } = node(dest);
    testNode.world.clock.setTimer(drawLatency(), () => testNode.deliver(src, body));
    return false;
  });
  for (let value = 0; value < entryCount; value++) {
    node(`n${value % 3}`).log.append(value);
    await advance(options.intervalMs);
  }
  await advance(5_000);
  expect(sentCount).toBeLessThan(maxMessages);
  for (const id of ["n0", "n1", "n2"]) expect(node(id).values, id).toHaveLength(entryCount);
});

test.each(["n0", "n1"])("in a full mesh without a batch delay, %s sends its entries at once", async (id) => {
  const options = { intervalMs: 1_000, fullMesh: true, batchDelayMs: 0 };
  const { node, advance } = await createLogCluster(3, options, 10);
  await advance(5_200);
  node(id).log.append(7);
  await advance(11);
  for (const peer of ["n0", "n1", "n2"]) expect(node(peer).values, peer).toEqual([7]);
});

test.each([0, -1, Number.NaN])("an interval of %d ms is rejected", async (intervalMs) => {
  const { node } = await probe(() => {});
  expect(() => new GossipLog(node, { intervalMs }, { apply() {} })).toThrow(
    `intervalMs must be a positive number, not ${intervalMs}`,
  );
});
