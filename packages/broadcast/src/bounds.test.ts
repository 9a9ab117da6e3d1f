/** The README's bounds on time, each after a random history of partitions and restarts. */
import { checkAfterRandomFaults, type Subject } from "@gossip-glomers/config/random-faults";
import { broadcast, type Json } from "@gossip-glomers/protocol";
import { type Cluster, cluster, type SentMessage } from "@gossip-glomers/protocol/testing";
import { describe, expect, test } from "vitest";
import { createServer } from "./index.ts";

/** The time after which a cluster without faults has one hub again, and nothing left to repair. */
const SETTLE_MS = 15_000;

const VALUE = "the last value";

function write({ node }: Cluster, nodeId: string, message: Json): Promise<unknown> {
  return node(nodeId).request("c1", broadcast.broadcast, { message });
}

async function read({ node }: Cluster, nodeId: string): Promise<readonly Json[]> {
  const { messages } = await node(nodeId).request("c1", broadcast.read, {});
  return messages ?? [];
}

describe.each([
  { profile: "quick", spreadMs: 400 },
  { profile: "frugal", spreadMs: 1_600 },
] as const)("$profile", ({ profile, spreadMs }) => {
  function createSubject(latencyMs: number, nodeCounts: readonly number[]): Subject<Cluster> {
    const start: Subject<Cluster>["start"] = (options) =>
      cluster(createServer({ profile }), { ...options, latencyMs });
    return { nodeCounts, start, write };
  }

  test(`once the faults are over, a value reaches all nodes within ${spreadMs} ms`, async () => {
    await checkAfterRandomFaults(createSubject(100, [2, 3, 5, 7]), async ({ cluster, nodeId, heal }) => {
      heal();
      await cluster.advance(SETTLE_MS);
      await write(cluster, nodeId, VALUE);
      await cluster.advance(spreadMs);
      for (const { id } of cluster.nodes) expect(await read(cluster, id), id).toContain(VALUE);
    });
  });

  test("a value reaches all of its side of a partition within 4 s", async () => {
    await checkAfterRandomFaults(createSubject(100, [3, 4, 5, 7]), async ({ cluster, nodeId, side }) => {
      await write(cluster, nodeId, VALUE);
      await cluster.advance(4_000);
      for (const id of side) expect(await read(cluster, id), id).toContain(VALUE);
    });
  });

  test("a restarted node has all values again within a second", async () => {
    await checkAfterRandomFaults(createSubject(10, [2, 3, 5]), async ({ cluster, nodeId, heal }) => {
      heal();
      await write(cluster, nodeId, VALUE);
      await cluster.advance(SETTLE_MS);
      const values = await read(cluster, nodeId);
      await cluster.node(nodeId).restart();
      await cluster.advance(1_000);
      expect(new Set(await read(cluster, nodeId))).toEqual(new Set(values));
    });
  });
});

test("a node that takes over serves a peer that missed an earlier partition's values at once", async () => {
  let cutOff: readonly string[] = [];
  const loses = ({ src, dest }: SentMessage): boolean =>
    dest.startsWith("n") && cutOff.includes(src) !== cutOff.includes(dest);
  const nodes = await cluster(createServer(), { nodes: 5, latencyMs: 100, loses });
  await nodes.advance(2_200);
  cutOff = ["n1", "n2", "n3"];
  await write(nodes, "n4", 1);
  await nodes.advance(2_500);
  cutOff = ["n0"];
  await write(nodes, "n4", 7);
  await nodes.advance(2_000);
  expect(await read(nodes, "n2")).toEqual([1, 7]);
});
