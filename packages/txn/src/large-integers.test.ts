import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { createServer, options } from "./index.ts";

test.each(options.part.choices)("%s: an integer that may have been rounded is refused", async (part) => {
  const node = await probe(createServer({ part }));
  const reply = await node.request("c1", { type: "txn", txn: [["w", 2 ** 53, 1]] });
  expect(reply).toMatchObject({ type: "error", code: 12 });
});
