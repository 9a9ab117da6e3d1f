import { cluster } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { type Commit, createServer } from "./index.ts";

test("onCommit reports a transaction once, on the node that has executed it", async () => {
  const commits: Commit[] = [];
  const { node, advance } = await cluster(createServer({}, (commit) => commits.push(commit)));
  await node("n1").request("c1", { type: "txn", txn: [["w", 1, 5]] });
  await advance(2_000);
  expect(commits).toMatchObject([{ node: "n1", writes: [[1, 5]] }]);
});
