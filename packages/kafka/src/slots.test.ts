import { attachService } from "@gossip-glomers/kv-client/testing";
import type { ClusterOptions } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { isBetweenNodes, settle, startCluster } from "../test/start-cluster.ts";
import { Slots } from "./slots.ts";

/** Starts two nodes. n0 writes the slots, and `delivered` has the values that n1 has learnt. */
async function setUp(options: ClusterOptions = {}) {
  const nodes = await startCluster(() => {}, { nodes: 2, latencyMs: 10, ...options });
  const delivered: string[] = [];
  return {
    ...nodes,
    settle: <T>(promise: Promise<T>) => settle(nodes, promise),
    writer: new Slots<string>(nodes.node("n0").node, () => {}),
    reader: new Slots<string>(nodes.node("n1").node, (value) => delivered.push(value)),
    delivered,
  };
}

test("a peer delivers the winner's slots in order and without a read, even if they overtake each other", async () => {
  const { node, advance, settle, writer, reader, delivered } = await setUp({
    latencyMs: ({ dest, body }) => (dest === "n1" && body.index === 0 ? 500 : 10),
  });
  for (const value of ["a", "b"]) await settle(writer.claimNext(value));
  await advance(100);
  expect(delivered).toEqual([]);
  await advance(500);
  expect(delivered).toEqual(["a", "b"]);
  expect(reader.length).toBe(2);
  expect(node("n1").sent).toEqual([]);
});

test.each([
  { lost: "cas", delivered: [] },
  { lost: "cas_ok", delivered: ["a"] },
])("if the $lost is lost, a claim fails after a second, and only a read shows its fate", async (row) => {
  const { world, settle, writer, reader, delivered } = await setUp({
    loses: ({ body }) => body.type === row.lost,
  });
  expect(await settle(writer.claimNext("a"))).toBe(false);
  expect(world.now).toBe(1_000);
  await settle(reader.catchUp());
  expect(delivered).toEqual(row.delivered);
});

test("a won slot and a catch-up each show that a node was up to date when they began", async () => {
  const { advance, settle, writer, reader } = await setUp();
  await advance(100);
  await Promise.all([settle(writer.claimNext("a")), settle(reader.catchUp())]);
  expect([writer.freshAt, reader.freshAt]).toEqual([100, 100]);
});

test.each([
  { count: 0, maxReads: 1 },
  { count: 1, maxReads: 3 },
  // A longer backlog costs twice its length, plus the probes.
  { count: 20, maxReads: 2 * 20 + 10 },
  { count: 200, maxReads: 2 * 200 + 10 },
])("a node that has missed $count slots needs at most $maxReads reads", async ({ count, maxReads }) => {
  const { node, settle, writer, reader } = await setUp({ loses: isBetweenNodes, latencyMs: 0 });
  for (let index = 0; index < count; index += 1) await settle(writer.claimNext("a"));
  await settle(reader.catchUp());
  expect(reader.length).toBe(count);
  expect(node("n1").sent.length).toBeLessThanOrEqual(maxReads);
});

test("a catch-up goes on past its largest window, with at most 1,024 reads in flight", async () => {
  const { world, settle, reader, delivered } = await setUp();
  const keys = Array.from({ length: 2_500 }, (_, index) => `kafka/slot/${index}`);
  const decidedKeys = new Set<unknown>(keys);
  const readCountsByTime = new Map<number, number>();
  attachService(world, "lin-kv", (_src, { key = null }) => {
    readCountsByTime.set(world.now, (readCountsByTime.get(world.now) ?? 0) + 1);
    return decidedKeys.has(key) ? { type: "read_ok", value: key } : { type: "error", code: 20 };
  });
  await settle(reader.catchUp());
  expect(delivered).toEqual(keys);
  expect(Math.max(...readCountsByTime.values())).toBe(1_024);
});

test.each([1, 10, 100])(
  "%d concurrent catch-ups read a backlog once, plus at most one slot each",
  async (count) => {
    const { world, advance, settle, writer, reader } = await setUp({ loses: isBetweenNodes });
    // The writer finishes before the reader would catch up by itself.
    const slotCount = 40;
    for (let index = 0; index < slotCount; index += 1) await settle(writer.claimNext("a"));
    const lengths: Promise<number>[] = [];
    for (let index = 0; index < count; index += 1) {
      lengths.push(reader.catchUp().then(() => reader.length));
      await advance(1);
    }
    expect(await settle(Promise.all(lengths))).toEqual(Array(count).fill(slotCount));
    const slotsRead = world.sent.filter(({ dest, body }) => dest === "n1" && body.type === "read_ok");
    expect(slotsRead.length).toBeLessThan(slotCount + count);
  },
);

test("a catch-up delivers slots that an earlier window, still in flight, has found missing", async () => {
  const { advance, settle, writer, reader, delivered } = await setUp({
    loses: isBetweenNodes,
    latencyMs: ({ dest, body }) => (dest === "n1" && body.type === "error" ? 500 : 10),
  });
  await settle(writer.claimNext("a"));
  const earlier = reader.catchUp();
  await advance(50);
  for (const value of ["b", "c"]) await settle(writer.claimNext(value));
  await settle(reader.catchUp());
  expect(delivered).toEqual(["a", "b", "c"]);
  await settle(earlier);
});

test("catch-ups that wait for the same window each time out at their own deadline", async () => {
  const { world, advance, settle, writer, reader } = await setUp({
    loses: (message) =>
      isBetweenNodes(message) || (message.src === "n1" && message.body.key === "kafka/slot/2"),
  });
  for (const value of ["a", "b", "c"]) await settle(writer.claimNext(value));
  const durationsMs: number[] = [];
  // Two catch-ups start before the window's reads are sent. The third starts while they are in flight.
  for (let count = 0; count < 3; count += 1) {
    const startedAt = world.now;
    reader.catchUp().catch(() => durationsMs.push(world.now - startedAt));
    await advance(15);
  }
  await advance(10_000);
  expect(durationsMs).toEqual([4_500, 4_500, 4_500]);
});

test("a value that cannot be stored is an error, and not a lost slot", async () => {
  const nodes = await startCluster(() => {});
  const slots = new Slots<number>(nodes.node("n0").node, () => {});
  await expect(slots.claimNext(Number.NaN)).rejects.toThrow(TypeError);
});

test("a node catches up by itself after its start, and after it has missed a slot", async () => {
  const { node, advance, settle, writer, delivered } = await setUp({
    loses: ({ body }) => body.type === "decided" && body.value !== "c",
  });
  await settle(writer.claimNext("a"));
  await advance(2_000);
  expect(delivered).toEqual(["a"]);
  for (const value of ["b", "c"]) await settle(writer.claimNext(value));
  await advance(2_000);
  expect(delivered).toEqual(["a", "b", "c"]);

  const sentCount = node("n1").sent.length;
  await advance(60_000);
  expect(node("n1").sent).toHaveLength(sentCount);
});

test("a backlog of 1,000 slots takes five round trips, and only two if the last one was as long", async () => {
  const { world, settle, reader } = await setUp();
  let slotCount = 0;
  attachService(world, "lin-kv", (_src, { key }) =>
    Number(String(key).split("/").at(-1)) < slotCount
      ? { type: "read_ok", value: "a" }
      : { type: "error", code: 20 },
  );
  for (const roundTrips of [5, 2]) {
    slotCount += 1_000;
    const startedAt = world.now;
    await settle(reader.catchUp());
    expect([reader.length, world.now - startedAt]).toEqual([slotCount, 20 * roundTrips]);
  }
});

test("a node stops if the store has lost a slot", async () => {
  const { node, world, settle, writer, reader } = await setUp({ loses: ({ body }) => body.index === 0 });
  for (const value of ["a", "b"]) await settle(writer.claimNext(value));
  await world.advance(10);
  attachService(world, "lin-kv", () => ({ type: "error", code: 20 }));
  await expect(settle(reader.catchUp())).rejects.toThrow("no gaps");
  expect(node("n1").logged).toContainEqual({ level: "error", line: expect.stringContaining("Stopping") });
});
