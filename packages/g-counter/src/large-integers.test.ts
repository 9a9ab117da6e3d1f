import { attachServices } from "@gossip-glomers/kv-client/testing";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { createServer, options, server } from "./index.ts";

test.each(options.part.choices)("%s: an integer that may have been rounded is refused", async (part) => {
  const node = await probe(createServer({ part }));
  const reply = await node.request("c1", { type: "add", delta: 2 ** 53 });
  expect(reply).toMatchObject({ type: "error", code: 12 });
});

test("a sum that may have been rounded is not returned", async () => {
  const node = await probe(server);
  attachServices(node.world);
  for (const delta of [Number.MAX_SAFE_INTEGER, 2]) await node.request("c1", { type: "add", delta });
  expect(await node.request("c1", { type: "read" })).toMatchObject({ type: "error", code: 14 });
});
