import { expect, test } from "vitest";
import { createLogCluster, type LogCluster } from "../../test/log-cluster.ts";

/** Creates three nodes that have all finished recovery. */
async function startCluster(): Promise<LogCluster> {
  const cluster = await createLogCluster(3, { intervalMs: 100, useOffsets: true });
  for (const id of ["n0", "n1", "n2"]) void cluster.node(id).log.start();
  await cluster.advance(500);
  return cluster;
}

test("the watermark passes an entry even if the other nodes write nothing", async () => {
  const { node, advance } = await startCluster();
  const offset = node("n1").log.append(7);
  expect(node("n1").log.watermark).toBeLessThan(offset);
  await advance(500);
  for (const id of ["n0", "n1", "n2"]) expect(node(id).log.watermark).toBe(offset);
});

test("the watermark stalls while an unreachable node could still use a lower offset", async () => {
  const { node, advance, isolate, heal } = await startCluster();
  isolate("n2");
  node("n0").log.append(1);
  const highOffset = node("n0").log.append(2);
  await advance(3_000);
  const lateOffset = node("n2").log.append(3);
  expect(lateOffset).toBeLessThan(highOffset);
  expect(node("n0").log.watermark).toBeLessThan(lateOffset);
  heal();
  await advance(3_000);
  expect(node("n0").log.watermark).toBe(highOffset);
  expect(node("n0").values).toEqual([1, 2, 3]);
});

test("a restarted node recovers its entries and appends above the watermark", async () => {
  const { node, advance, restart } = await startCluster();
  // More entries than fit into one delta.
  for (let value = 0; value < 6_000; value += 1) node("n1").log.append(value);
  await advance(1_000);
  const { watermark } = node("n0").log;
  await restart("n1");
  const appended = node("n1")
    .log.start()
    .then(() => node("n1").log.append(-1));
  await advance(100);
  expect(await appended).toBeGreaterThan(watermark);
  expect(node("n1").values).toHaveLength(6_001);
});

test("a node that cannot reach a peer during recovery names it in a warning, and starts after 1 s", async () => {
  const { node, advance, restart, isolate } = await startCluster();
  await restart("n1");
  isolate("n2");
  const started = node("n1").log.start();
  await advance(1_000);
  await started;
  const warnings = node("n1").testNode.logged.filter(({ level }) => level === "warn");
  expect(warnings.map(({ line }) => line)).toEqual([expect.stringContaining("Could not catch up with n2.")]);
});

test.each([500, 1_000, 2_000])(
  "at a latency of %d ms, recovery ends and entries are acknowledged",
  async (latencyMs) => {
    const options = { intervalMs: 100, useOffsets: true, fullMesh: true };
    const { node, advance } = await createLogCluster(2, options, latencyMs);
    void node("n1").log.start();
    await advance(2 * latencyMs + 1);
    const offset = node("n1").log.append(7);
    await advance(2 * latencyMs + 300);
    expect(node("n1").log.countAcks(offset)).toBe(1);
  },
);

test("with fullMesh, a restarted node does not reuse an offset although its first request times out", async () => {
  const options = { intervalMs: 100, useOffsets: true, fullMesh: true };
  const { node, advance, restart } = await createLogCluster(2, options, 1_000);
  void node("n1").log.start();
  await advance(3_000);
  const oldOffset = node("n1").log.append(1);
  await advance(5_000);
  await restart("n1");
  const { log } = node("n1");
  const appended = log.start().then(() => log.append(2));
  await advance(3_000);
  expect(await appended).toBeGreaterThan(oldOffset);
});

test("recovery does not keep a request waiting once the node's input has ended", async () => {
  const { node, advance, restart } = await startCluster();
  await restart("n1");
  const started = node("n1").log.start();
  node("n1").testNode.node.endInput();
  await advance(0);
  await expect(started).resolves.toBeUndefined();
});

test("after a failed recovery, a peer's memory of the old offsets is not an acknowledgement", async () => {
  const options = { intervalMs: 100, useOffsets: true, fullMesh: true };
  const { node, advance, restart, isolate, heal } = await createLogCluster(3, options);
  void node("n1").log.start();
  await advance(500);
  for (const value of [1, 2, 3]) node("n1").log.append(value);
  await advance(500);

  await restart("n1");
  isolate("n1");
  void node("n1").log.start();
  await advance(3_500);
  const reusedOffset = node("n1").log.append(4);
  heal();
  await advance(3_000);
  expect(node("n0").values).not.toContain(4);
  expect(node("n1").log.countAcks(reusedOffset)).toBe(0);

  const freshOffset = node("n1").log.append(5);
  await advance(500);
  expect(node("n0").values).toContain(5);
  expect(node("n1").log.countAcks(freshOffset)).toBe(2);
});

test("known limit: gossip that is delayed past its sender's restart makes replicas diverge", async () => {
  const { node, advance, restart, dropMessages, heal } = await startCluster();
  dropMessages(({ src }) => src === "n1");
  const offset = node("n1").log.append(1);
  await advance(100);
  const delayed = node("n1").testNode.sent.findLast(({ body }) => body.type === "gossip");
  if (delayed === undefined) throw new Error("n1 has not gossiped");

  await restart("n1");
  heal();
  void node("n1").log.start();
  await advance(30);
  expect(node("n1").log.append(2)).toBe(offset);
  node("n0").testNode.deliver("n1", delayed.body);
  await advance(3_000);
  expect(node("n0").values).toEqual([1]);
  expect(node("n1").values).toEqual([2]);
});
