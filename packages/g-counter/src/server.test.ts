import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { server } from "./index.ts";

test("a negative delta is rejected as malformed", async () => {
  const node = await probe(server);
  expect(await node.request("c1", { type: "add", delta: -1 })).toMatchObject({ type: "error", code: 12 });
});
