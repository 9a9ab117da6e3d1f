import { cluster, probe } from "@gossip-glomers/protocol/testing";
import { expect, test, vi } from "vitest";
import { server } from "./server.ts";

test("IDs do not depend on the wall clock", async () => {
  const node = await probe(server);
  const clock = vi.spyOn(node.runtime, "wallTime");
  const before = await node.request("c1", { type: "generate" });
  clock.mockReturnValue(0);
  const after = await node.request("c1", { type: "generate" });
  expect(after.id).not.toBe(before.id);
  expect(clock).not.toHaveBeenCalled();
});

test("no ID is repeated if all nodes restart again and again within one millisecond", async () => {
  const { nodes } = await cluster(server, { nodes: 12 });
  const ids: unknown[] = [];
  for (let round = 0; round < 30; round += 1) {
    for (const node of nodes) {
      const { id } = await node.request("c1", { type: "generate" });
      ids.push(id);
      await node.restart();
    }
  }
  expect(new Set(ids).size).toBe(ids.length);
});
