// Holds since release 97e378c32.

import { createServer } from "@gossip-glomers/broadcast";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";

test("the deprecated overlay option is still accepted", async () => {
  const node = await probe(createServer({ overlay: "topology" }));
  await node.request("c1", { type: "broadcast", message: 7 });
  expect(await node.request("c1", { type: "read" })).toMatchObject({ messages: [7] });
});
