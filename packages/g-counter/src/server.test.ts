import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { server } from "./index.ts";

test("an add of 0 succeeds without a request to seq-kv", async () => {
  const node = await probe(server);
  expect(await node.request("c1", { type: "add", delta: 0 })).toMatchObject({ type: "add_ok" });
  expect(node.sent.filter(({ dest }) => dest === "seq-kv")).toEqual([]);
});
