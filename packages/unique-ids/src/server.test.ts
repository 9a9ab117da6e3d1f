import { probe } from "@gossip-glomers/protocol/testing";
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
