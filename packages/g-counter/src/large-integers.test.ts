import { attachServices } from "@gossip-glomers/kv-client/testing";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { createServer, options, server } from "./index.ts";

test.each(options.part.choices)("%s: an integer that may have been rounded is refused", async (part) => {
  const node = await probe(createServer({ part }));
  const reply = await node.request("c1", { type: "add", delta: 2 ** 53 });
  expect(reply).toMatchObject({ type: "error", code: 12 });
});

test("the greatest safe sum is returned, and one that may have been rounded is not", async () => {
  const node = await probe(server);
  attachServices(node.world);
  await node.request("c1", { type: "add", delta: Number.MAX_SAFE_INTEGER });
  expect(await node.request("c1", { type: "read" })).toMatchObject({ value: Number.MAX_SAFE_INTEGER });
  await node.request("c1", { type: "add", delta: 2 });
  expect(await node.request("c1", { type: "read" })).toMatchObject({ type: "error", code: 14 });
});
