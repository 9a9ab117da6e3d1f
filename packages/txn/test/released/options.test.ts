// Holds since release 97e378c32.

import { probe } from "@gossip-glomers/protocol/testing";
import { type Commit, createServer } from "@gossip-glomers/txn";
import { expect, test } from "vitest";

test("onCommit reports each transaction that writes, and the deprecated options are accepted", async () => {
  const commits: Commit[] = [];
  const node = await probe(createServer({ partSize: 5, patience: 5 }, (commit) => commits.push(commit)));
  await node.request("c1", { type: "txn", txn: [["w", 1, 10]] });
  await node.request("c1", { type: "txn", txn: [["r", 1, null]] });
  expect(commits).toEqual([
    { node: "n0", life: expect.any(Number), counter: expect.any(Number), writes: [[1, 10]] },
  ]);
});
