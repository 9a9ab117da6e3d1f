import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { Registers } from "./registers.ts";
import { serveTransactions } from "./transactions.ts";

test("a commit that loses against a write that its node has seen stops the node, and is not acknowledged", async () => {
  const registers = new Registers();
  const testNode = await probe((node) => node.onInit(() => serveTransactions(node, registers, 100)));
  // The bug: a write bypasses the log, so the log's clock has not seen its timestamp.
  registers.apply([[1, "old"]], Number.MAX_SAFE_INTEGER, "n1-a");
  testNode.deliver("c1", { type: "txn", msg_id: 2, txn: [["w", 1, "new"]] });
  expect(testNode.logged[0]?.line).toContain("a commit beats every write that its node has seen");
  expect(testNode.sent).toEqual([]);
});
