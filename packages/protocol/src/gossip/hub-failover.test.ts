import { listNodeIds } from "@gossip-glomers/fault-scenarios";
import { expect, test } from "vitest";
import { createLogCluster, type LogCluster } from "../../test/log-cluster.ts";
import { probe } from "../testing/index.ts";
import { HubFailover } from "./hub-failover.ts";
import { Peer } from "./peer.ts";

const OPTIONS = { intervalMs: 1_000, batchDelayMs: 100 };

/** Creates node n2 of four, which has just sent its hub n0 the entries up to timestamp 5. */
async function sendToHub(rttSamplesMs: readonly number[] = [20]) {
  const { node, world } = await probe(() => {}, { id: "n2", nodeIds: ["n0", "n1", "n2", "n3"] });
  const failover = new HubFailover(node, OPTIONS);
  const hub = new Peer("n0", OPTIONS.intervalMs, world.now);
  hub.recordReceived({ known: { n0: 0 }, wantsAnswer: false, sentAt: 0 }, world.now);
  for (const sample of rttSamplesMs) hub.rtt.addSample(sample);
  hub.recordSent({ n2: 5 }, true, world.now);
  const repeatedAt: number[] = [];
  const hasTakenOver = failover.takeOverUnlessAcked(hub, { n2: 5 }, world.now, () =>
    repeatedAt.push(world.now),
  );
  return { failover, hub, world, repeatedAt, hasTakenOver };
}

test.each([0, 999])("a node keeps a hub that acknowledges after %d ms", async (delayMs) => {
  const { failover, hub, world, hasTakenOver } = await sendToHub();
  await world.advance(delayMs);
  hub.recordReceived({ known: { n2: 5 }, wantsAnswer: false, sentAt: 0 }, world.now);
  await world.advance(5_000);
  expect(failover.hubId).toBe("n0");
  expect(await hasTakenOver).toBe(false);
});

test.each([
  { link: "fast", rttSamplesMs: [20], timeoutMs: 1_100 },
  { link: "slow", rttSamplesMs: [1_000], timeoutMs: 6_100 },
  { link: "unmeasured", rttSamplesMs: [], timeoutMs: 2_600 },
])("on a $link link, a node becomes a hub after $timeoutMs ms", async ({ rttSamplesMs, timeoutMs }) => {
  const { failover, world } = await sendToHub(rttSamplesMs);
  await world.advance(timeoutMs - 1);
  expect(failover.isHub).toBe(false);
  await world.advance(1);
  expect(failover.isHub).toBe(true);
});

test("a node repeats its push once before it gives up its hub", async () => {
  const { world, repeatedAt } = await sendToHub();
  await world.advance(5_000);
  expect(repeatedAt).toEqual([550]);
});

test("one lost push causes no failover, even if the next round is far away", async () => {
  const { node, advance, isolate, heal, recordGossip } = await createLogCluster(3, {
    intervalMs: 5_000,
    batchDelayMs: 100,
  });
  await advance(6_000);
  isolate("n2");
  node("n2").log.append(7);
  await advance(50);
  heal();
  expect(await recordGossip(2_000)).toEqual(["n2>n0", "n0>n1", "n0>n2"]);
  expect(node("n1").values).toEqual([7]);
});

test("a measurement that shows a slower link extends a wait that has begun", async () => {
  const { failover, hub, world } = await sendToHub();
  await world.advance(1_000);
  hub.rtt.addSample(1_000);
  await world.advance(1_000);
  expect(failover.isHub).toBe(false);
});

test.each([400, 1_000, 2_000])(
  "a latency of %d ms is not mistaken for a failure of the hub",
  async (latencyMs) => {
    const { node, recordGossip } = await createLogCluster(3, OPTIONS, latencyMs);
    for (const id of ["n0", "n1", "n2"]) node(id).log.append(1);
    // This includes several heartbeats, which the hub must acknowledge although they bring nothing new.
    const routes = await recordGossip(60_000);
    expect(routes.filter((route) => !route.includes("n0"))).toEqual([]);
    expect(node("n2").values).toEqual([1, 1, 1]);
  },
);

test("a node gives up a hub that sends messages but does not receive them", async () => {
  const { failover, hub, world } = await sendToHub();
  for (let count = 0; count < 11; count += 1) {
    hub.recordReceived({ known: { n2: 2 }, wantsAnswer: true, sentAt: 0 }, world.now);
    await world.advance(100);
  }
  expect(failover.isHub).toBe(true);
});

test("a node follows a sender only if it outranks the current hub", async () => {
  const { failover, world } = await sendToHub();
  await world.advance(1_100);
  const hubIds = ["n3", "n1", "n0", "n1"].map((senderId) => {
    failover.recordReceived(senderId);
    return failover.hubId;
  });
  expect(hubIds).toEqual(["n2", "n1", "n0", "n0"]);
  expect(failover.recordReceived("n0")).toBe(false);
});

test("a timeout that began before the hub changed is void", async () => {
  const { failover, hub, world } = await sendToHub();
  await world.advance(1_000);
  void failover.takeOverUnlessAcked(hub, { n2: 6 }, world.now, () => {});
  await world.advance(100);
  failover.recordReceived("n1");
  await world.advance(5_000);
  expect(failover.hubId).toBe("n1");
});

test("a node with nothing to send gives up a hub that ignores its heartbeat", async () => {
  const { advance, isolate, recordGossip } = await createLogCluster(3, OPTIONS);
  await advance(3_000);
  isolate("n0");
  expect(await recordGossip(12_000)).toContain("n1>n2");
});

test("a heartbeat is due after ten seconds of silence, or after one during a failover", async () => {
  const { failover, hub, world } = await sendToHub();
  expect(failover.isHeartbeatDue(hub, 9_999)).toBe(false);
  expect(failover.isHeartbeatDue(hub, 10_000)).toBe(true);
  await world.advance(1_100);
  failover.recordReceived("n1");
  const substitute = new Peer("n1", OPTIONS.intervalMs, 1_000);
  expect(failover.isHeartbeatDue(substitute, 1_999)).toBe(false);
  expect(failover.isHeartbeatDue(substitute, 2_000)).toBe(true);
});

test("nodes cut off from the first node settle on another hub, and return after the partition", async () => {
  const { node, advance, isolate, heal, recordGossip } = await createLogCluster(4, OPTIONS);
  isolate("n0");
  node("n3").log.append(7);
  await advance(3_000);
  expect(node("n2").values).toEqual([7]);
  expect(node("n0").values).toEqual([]);
  heal();
  await advance(3_000);
  expect(node("n0").values).toEqual([7]);
  await advance(1_500);
  node("n2").log.append(8);
  expect(await recordGossip(5)).toEqual(["n2>n0"]);
});

test.each([{ intervalMs: 9_000 }, { intervalMs: 9_000, batchDelayMs: 1_500 }])(
  "a long batch delay is not mistaken for a failure of the hub: %o",
  async (options) => {
    const { node, recordGossip } = await createLogCluster(3, options);
    node("n1").log.append(7);
    expect(await recordGossip(12_000)).not.toContain("n1>n2");
    expect(node("n2").values).toEqual([7]);
  },
);

test("a node that reaches the hub only through a follower keeps following that follower", async () => {
  // A round is longer than the hub timeout, so an ack that waited for the next round would be too late.
  const cluster = await createLogCluster(3, { intervalMs: 1_300 });
  cluster.dropMessages(({ src, dest }) => [src, dest].toSorted().join() === "n0,n2");
  cluster.node("n0").log.append(1);
  cluster.node("n2").log.append(2);
  await cluster.advance(10_000);

  // If n2 took over again, it would push to n0 each time, and not only once in ten seconds.
  const routes = await cluster.recordGossip(10_000);
  expect(routes).toContain("n2>n1");
  expect(routes.filter((route) => route === "n2>n0")).toHaveLength(1);
  for (const id of ["n0", "n1", "n2"]) expect(cluster.node(id).values.toSorted()).toEqual([1, 2]);
});

/**
 * Creates an idle cluster whose next gossip round is over four seconds away, so no periodic messages disturb
 * the test.
 */
async function startBetweenRounds(nodes: number | readonly string[]): Promise<LogCluster> {
  const cluster = await createLogCluster(nodes, { intervalMs: 5_000, batchDelayMs: 100 });
  await cluster.advance(5_500);
  return cluster;
}

// As text, n10 sorts before n2.
test.each([
  { nodeIds: listNodeIds(12), first: "n0", third: "n2", last: "n11" },
  { nodeIds: listNodeIds(5).toReversed(), first: "n4", third: "n2", last: "n0" },
])("nodes rank by their place in the list from $first to $last, and not by name", async (row) => {
  const { nodeIds, first, third, last } = row;
  const { node, advance, dropMessages, heal, recordGossip } = await startBetweenRounds(nodeIds);
  async function appendOnLastNode(): Promise<string[]> {
    node(last).log.append(8);
    const routes = await recordGossip(5);
    return routes.filter((route) => route.startsWith(`${last}>`));
  }

  const side = nodeIds.slice(2);
  dropMessages(({ src, dest }) => side.includes(src) !== side.includes(dest));
  for (const id of side) node(id).log.append(7);
  await advance(3_000);
  expect(await appendOnLastNode()).toEqual([`${last}>${third}`]);
  heal();
  await advance(5_000);
  expect(await appendOnLastNode()).toEqual([`${last}>${first}`]);
});

test("a push is not repeated while a later one is in flight", async () => {
  const { node, advance, isolate, recordGossip } = await startBetweenRounds(2);
  isolate("n0");
  node("n1").log.append(1);
  await advance(400);
  node("n1").log.append(2);
  expect(await recordGossip(400)).toEqual(["n1>n0"]);
});

test("news from another follower makes a node try its idle hub at once", async () => {
  const { node, advance, isolate, recordGossip } = await startBetweenRounds(3);
  isolate("n0");
  node("n2").log.append(7);
  await advance(1_000);
  expect(await recordGossip(200)).toContain("n1>n0");
});

test("a new hub presumes that its peers have what the old one had, and a wrong guess costs a round trip", async () => {
  const { node, advance, isolate } = await startBetweenRounds(3);
  isolate("n2");
  node("n1").log.append(1);
  await advance(600);
  isolate("n0");
  node("n1").log.append(2);
  await advance(1_135);

  const toN2 = node("n1").testNode.sent.filter(({ dest }) => dest === "n2");
  expect(toN2[0]?.body.entries).toHaveLength(1);
  expect(node("n2").values).toEqual([1, 2]);
});

test("when all followers take over at once, only the best of them is answered", async () => {
  const { node, advance, isolate, recordGossip } = await startBetweenRounds(5);
  isolate("n0");
  for (const id of ["n1", "n2", "n3", "n4"]) node(id).log.append(7);
  await advance(1_000);
  const routes = await recordGossip(900);
  expect(routes.filter((route) => /^n[2-4]>n[2-4]$/.test(route))).toHaveLength(3 * 2);
  expect(node("n4").values).toHaveLength(4);
});

test("a new hub sends the entries that it has held back as soon as it hears from a peer", async () => {
  const { node, advance, isolate } = await startBetweenRounds(3);
  isolate("n0");
  node("n1").log.append(1);
  await advance(2_000);
  node("n1").log.append(2);
  await advance(500);
  expect(node("n2").values).toEqual([1, 2]);
});

test("a substitute hub collects entries for twice the batch delay", async () => {
  const { node, advance, isolate } = await startBetweenRounds(3);
  isolate("n0");
  node("n1").log.append(1);
  await advance(3_000);
  node("n1").log.append(2);
  await advance(205);
  expect(node("n2").values).toEqual([1]);
  await advance(5);
  expect(node("n2").values).toEqual([1, 2]);
});

test("a node that steps down hands its entries to the hub at once", async () => {
  const { node, advance, isolate, heal } = await startBetweenRounds(2);
  isolate("n0");
  node("n1").log.append(1);
  await advance(2_000);
  heal();
  node("n0").log.append(2);
  await advance(125);
  expect(node("n0").values).toEqual([2, 1]);
});

test("a node that steps down does not repeat a push that is in flight", async () => {
  const { node, advance, dropMessages, recordGossip } = await startBetweenRounds(2);
  dropMessages(({ src }) => src === "n1");
  node("n1").log.append(1);
  await advance(2_000);
  node("n1").log.append(2);
  await advance(200);
  // This message has nothing new for n1, so its latest push is still up to date.
  const duplicate = node("n0").testNode.sent.findLast(({ dest }) => dest === "n1");
  if (duplicate === undefined) throw new Error("n0 has not gossiped");
  const routes = recordGossip(100);
  node("n1").testNode.deliver("n0", duplicate.body);
  expect(await routes).toEqual([]);
});

test("a node that steps down for a restarted hub answers it with a single message", async () => {
  const { node, advance, isolate, heal, restart, recordGossip } = await startBetweenRounds(2);
  isolate("n0");
  node("n1").log.append(1);
  await advance(2_000);
  await restart("n0");
  heal();
  node("n0").log.start();
  expect(await recordGossip(115)).toEqual(["n0>n1", "n1>n0"]);
});

test("a follower acknowledges at once a peer that uses it as a hub, so that the peer does not time out", async () => {
  const { node, advance, dropMessages, recordGossip } = await startBetweenRounds(3);
  dropMessages(({ src, dest }) => [src, dest].toSorted().join() === "n0,n2");
  node("n2").log.append(1);
  await advance(11_000);
  // This entry makes n1 hear from n0. While its own hub is idle, n1 would flush at once anyway.
  node("n1").log.append(2);
  await advance(300);
  node("n2").log.append(3);
  expect(await recordGossip(25)).toEqual(expect.arrayContaining(["n2>n1", "n1>n2"]));
});

test("a new hub holds back its batches from a peer that does not follow it yet", async () => {
  const { node, advance, isolate, recordGossip } = await startBetweenRounds(3);
  isolate("n0");
  node("n2").log.append(1);
  await advance(1_150);
  expect(node("n1").values).toEqual([1]);
  node("n2").log.append(2);
  expect(await recordGossip(400)).not.toContain("n2>n1");
});
