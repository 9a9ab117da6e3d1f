import { expect, test } from "vitest";
import { createOffsetLogCluster, type LogCluster } from "../../../test/log-cluster.ts";
import type { OffsetLog } from "./offset-log.ts";

/** Creates three nodes that have all finished recovery. */
async function startCluster(): Promise<LogCluster<OffsetLog<number>>> {
  const cluster = await createOffsetLogCluster(3, { intervalMs: 100 });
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

// The IDs n10 and n11 start with "n1", but their promises must not count as promises of n1.
test.each(["n0", "n1", "n11"])("of 12 nodes, %s alone holds back the watermark", async (id) => {
  const { node, advance, isolate } = await createOffsetLogCluster(12, {
    intervalMs: 1_000,
    fullMesh: true,
  });
  await advance(3_000);
  isolate(id);
  const { log } = node("n2");
  log.append(7);
  await advance(15_000);
  expect(log.watermark).toBe(0);
});

test("the first entries of 12 nodes all get different offsets", async () => {
  const { node, advance } = await createOffsetLogCluster(12, { intervalMs: 1_000 });
  await advance(3_000);
  const offsets = Array.from({ length: 12 }, (_, index) => node(`n${index}`).log.append(index));
  expect(new Set(offsets).size).toBe(12);
});
