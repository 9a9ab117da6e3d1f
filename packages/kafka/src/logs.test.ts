/** Tests the pages of both implementations of `Logs`. */
import { completeOptions, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { settle, startCluster } from "../test/start-cluster.ts";
import { GossipLogs } from "./gossip-logs.ts";
import { LinKvLogs } from "./lin-kv-logs.ts";
import type { Logs } from "./logs.ts";
import { type KafkaOptions, serverOptions } from "./options.ts";

type Strategy = new (node: Node, options: KafkaOptions) => Logs;

/** Sends the messages to one key, and returns the pages in which a consumer then polls them. */
async function sendAndPoll(strategy: Strategy, messages: readonly string[], pollLimit: number) {
  const nodes = await startCluster(() => {}, { nodes: 1 });
  const logs = new strategy(nodes.node("n0").node, completeOptions("test", serverOptions, { pollLimit }));
  for (const msg of messages) await settle(nodes, logs.send("k", msg));

  const pages: unknown[][] = [];
  let fromOffset = 0;
  for (;;) {
    const entries = await settle(nodes, logs.poll("k", fromOffset));
    const last = entries.at(-1);
    if (last === undefined) return pages;
    pages.push(entries.map(([, msg]) => msg));
    fromOffset = last[0] + 1;
  }
}

test.each([
  { name: "gossip", strategy: GossipLogs },
  { name: "lin-kv", strategy: LinKvLogs },
])("$name: a page has at most pollLimit entries, and the next one continues it", async ({ strategy }) => {
  expect(await sendAndPoll(strategy, ["a", "b", "c"], 2)).toEqual([["a", "b"], ["c"]]);
});

test("gossip: a page ends before it would be too long for one reply", async () => {
  const large = "x".repeat(10_000_000);
  const pages = await sendAndPoll(GossipLogs, [large, large, "small"], 1_000);
  expect(pages.map((page) => page.length)).toEqual([1, 2]);
});
