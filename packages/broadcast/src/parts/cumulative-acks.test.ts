import { cluster } from "@gossip-glomers/protocol/testing";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createLine, read, write } from "../../test/line.ts";
import { server } from "./cumulative-acks.ts";

test("after any losses and delays, every node has every value and stops sending", async () => {
  const writes = fc.array(fc.record({ id: fc.constantFrom("n0", "n1", "n2"), pauseMs: fc.nat(1_000) }));
  const losses = fc.array(fc.boolean(), { maxLength: 20, size: "max" });
  const delays = fc.array(fc.nat(4_000), { maxLength: 20, size: "max" });
  await fc.assert(
    fc.property(writes, losses, delays, async (steps, isLost, delaysMs) => {
      const nextLoss = isLost.values();
      const nextDelay = delaysMs.values();
      const trio = await cluster(server, {
        nodes: 3,
        loses: ({ body }) => body.type === "gossip" && (nextLoss.next().value ?? false),
        latencyMs: () => nextDelay.next().value ?? 100,
      });
      for (const [value, { id, pauseMs }] of steps.entries()) {
        await write(trio, id, value);
        await trio.advance(pauseMs);
      }
      await trio.advance(90_000);
      for (const { id } of trio.nodes)
        expect(new Set(await read(trio, id)), id).toEqual(new Set(steps.keys()));

      const sentCount = trio.world.sent.length;
      await trio.advance(10_000);
      expect(trio.world.sent).toHaveLength(sentCount);
    }),
    { numRuns: 40 },
  );
});

test("one message carries the backlog of a partition, without the values that were acknowledged", async () => {
  const line = await createLine(server);
  await write(line, "n4", 1);
  await line.advance(3_000);
  line.cutOff("n4");
  await write(line, "n4", 2);
  await write(line, "n4", 3);
  await line.advance(1_000);
  line.cutOff();
  const sentCount = line.listServerMessages().length;
  await line.advance(10_000);

  const afterHealing = line.listServerMessages().slice(sentCount);
  expect(afterHealing.filter(({ src }) => src === "n4").map(({ body }) => body.values)).toEqual([[2, 3]]);
  expect(await read(line, "n1")).toEqual([1, 2, 3]);
});
