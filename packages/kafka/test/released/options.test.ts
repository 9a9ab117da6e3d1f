// Holds since release 97e378c32.

import { createServer } from "@gossip-glomers/kafka";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";

test("the deprecated options are still accepted", async () => {
  const node = await probe(createServer({ batchLimit: 5, meshUpTo: 2 }));
  expect(await node.request("c1", { type: "send", key: "k", msg: 7 })).toMatchObject({ type: "send_ok" });
});
