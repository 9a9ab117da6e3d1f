/** The README's bounds on time, each after a random history of partitions and restarts. */
import { checkAfterRandomFaults, type Subject } from "@gossip-glomers/config/random-faults";
import { attachServices } from "@gossip-glomers/kv-client/testing";
import { type Cluster, cluster } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { options, server } from "./index.ts";

/** The read fills the node's cache, which may then hide later adds. */
async function addAndRead({ node }: Cluster, nodeId: string, delta: number): Promise<void> {
  await node(nodeId).request("c1", { type: "add", delta });
  await node(nodeId).request("c1", { type: "read" });
}

const SUBJECT: Subject<Cluster> = {
  nodeCounts: [2, 3],
  async start(clusterOptions) {
    const started = await cluster(server, { ...clusterOptions, latencyMs: 10 });
    attachServices(started.world);
    return started;
  },
  write: addAndRead,
};

test("a read includes every add that is older than maxStale", async () => {
  await checkAfterRandomFaults(SUBJECT, async ({ cluster, nodeId, values }) => {
    for (const { id } of cluster.nodes) await addAndRead(cluster, id, 0);
    await cluster.node(nodeId).request("c1", { type: "add", delta: 100 });
    await cluster.advance(options.maxStale.default);
    const total = values.reduce((sum, value) => sum + value, 100);
    for (const node of cluster.nodes) {
      expect(await node.request("c1", { type: "read" }), node.id).toMatchObject({ value: total });
    }
  });
});

test.each([{ type: "add", delta: 1 }, { type: "read" }])(
  "without seq-kv, $type fails within 4.5 s",
  async (request) => {
    await checkAfterRandomFaults(SUBJECT, async ({ cluster, nodeId }) => {
      cluster.world.attach("seq-kv", () => {});
      await cluster.advance(options.maxStale.default);
      const sentAt = cluster.world.now;
      expect(await cluster.node(nodeId).request("c1", request)).toMatchObject({ type: "error" });
      expect(cluster.world.now - sentAt).toBeLessThanOrEqual(4_500);
    });
  },
);
