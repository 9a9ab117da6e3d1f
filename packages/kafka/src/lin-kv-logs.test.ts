import { kafka } from "@gossip-glomers/protocol";
import { TestRuntime } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { isBetweenNodes, startCluster } from "../test/start-cluster.ts";
import { createServer } from "./index.ts";

const server = createServer({ strategy: "lin-kv" });

test.each([1, 2, 3])(
  "under loss and delay, every acknowledged send is polled once, at its offset (seed %d)",
  async (seed) => {
    const dice = new TestRuntime({ seed });
    let isFaulty = true;
    const { nodes, world, advance } = await startCluster(server, {
      seed,
      latencyMs: () => 100 * dice.random(),
      loses: ({ dest }) => isFaulty && dest !== "c1" && dice.random() < 0.1,
    });
    let msg = 0;
    for (let round = 0; round < 20; round += 1) {
      for (const node of nodes) {
        msg += 1;
        node.deliver("c1", { type: "send", msg_id: msg, key: "k", msg });
      }
      await advance(150);
    }
    isFaulty = false;
    await advance(10_000);

    const replies = world.sent.filter(({ body }) => body.type === "send_ok");
    const acknowledged = replies.map(({ body }) => [body.offset, body.in_reply_to]);
    expect(acknowledged.length).toBeGreaterThan(msg / 2);
    for (const node of nodes) {
      const { msgs } = await node.request("c2", kafka.poll, { offsets: { k: 0 } });
      const polled = (msgs.k ?? []).map(([, msg]) => msg);
      expect(msgs.k, node.id).toEqual(expect.arrayContaining(acknowledged));
      expect(polled, node.id).toEqual([...new Set(polled)]);
    }
  },
);

test("a poll is served from the cache for 50 ms, and then finds the sends of other nodes", async () => {
  const { node, advance } = await startCluster(server, { loses: isBetweenNodes });
  const poll = async () => (await node("n0").request("c1", kafka.poll, { offsets: { k: 0 } })).msgs;
  expect(await poll()).toEqual({});
  await node("n1").request("c2", kafka.send, { key: "k", msg: "a" });
  await advance(50);
  expect(await poll()).toEqual({});
  await advance(1);
  expect(await poll()).toEqual({ k: [[0, "a"]] });
});

test("a commit that raises nothing takes no request to the store", async () => {
  const { node } = await startCluster(server);
  const countRequests = () => node("n0").sent.filter(({ dest }) => dest === "lin-kv").length;
  await node("n0").request("c1", kafka.commit_offsets, { offsets: { k: 5 } });
  const requestCount = countRequests();
  await node("n0").request("c1", kafka.commit_offsets, { offsets: { k: 5 } });
  expect(countRequests()).toBe(requestCount);
});
