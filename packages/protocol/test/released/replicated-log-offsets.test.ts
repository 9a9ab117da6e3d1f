// Holds since release 0f13afb5a.

import { expect, test } from "vitest";
import { createReplicatedLogs } from "./replicated-logs.ts";

test("ReplicatedLog without useOffsets replicates at once, and has no watermark", async () => {
  const { node, advance } = await createReplicatedLogs({});
  const { log } = node("n1");
  expect(log.canAppend).toBe(true);
  await log.start();
  log.append(7);
  await advance(500);
  expect(node("n2").values).toEqual([7]);
  expect([log.watermark, log.getReplicatedWatermark(1)]).toEqual([0, 0]);
});

test("with useOffsets, append works without start(), but only later entries count as acknowledged", async () => {
  const { node, advance } = await createReplicatedLogs({ useOffsets: true, fullMesh: true });
  const { log } = node("n1");
  const early = log.append(7);
  await advance(1_000);
  const late = log.append(8);
  await advance(1_000);
  expect(node("n2").values).toEqual([7, 8]);
  expect(node("n2").log.watermark).toBe(late);
  expect([log.countAcks(early), log.countAcks(late)]).toEqual([0, 2]);
});

test("with useOffsets and isFirstStart, recovery has no time limit", async () => {
  const isFirstStart = async (): Promise<boolean> => false;
  const { node, advance } = await createReplicatedLogs({ useOffsets: true, isFirstStart }, "n0");
  await advance(60_000);
  expect(() => node("n0").log.append(7)).toThrow(expect.objectContaining({ code: 11 }));
});
