/** Tests what each solution guarantees, and what only the next solution guarantees. */
import { uniqueIds } from "@gossip-glomers/protocol";
import { cluster, probe, type TestNode } from "@gossip-glomers/protocol/testing";
import { describe, expect, test } from "vitest";
import { createServer } from "../index.ts";

async function generateIds(node: TestNode, count: number): Promise<unknown[]> {
  const ids: unknown[] = [];
  while (ids.length < count) {
    const { id } = await node.request("c1", uniqueIds.generate, {});
    ids.push(id);
  }
  return ids;
}

const countRepeats = (ids: readonly unknown[]): number => ids.length - new Set(ids).size;

describe.each(["2", "final"] as const)("%s", (part) => {
  // Twelve nodes, so that the 11th ID of n1 can be confused with the first of n11.
  test("IDs are unique on each node, and across nodes", async () => {
    const { nodes } = await cluster(createServer({ part }), { nodes: 12 });
    const ids: unknown[] = [];
    for (const node of nodes) ids.push(...(await generateIds(node, 40)));
    expect(countRepeats(ids)).toBe(0);
  });

  test("a node sends nothing but its replies, so a partition cannot affect it", async () => {
    const node = await probe(createServer({ part }), { nodeIds: ["n0", "n1", "n2"] });
    await generateIds(node, 10);
    await node.world.advance(60_000);
    expect(node.sent.map(({ dest }) => dest)).toEqual(Array(10).fill("c1"));
  });
});

test.each([
  { part: "2", repeats: 10 },
  { part: "final", repeats: 0 },
] as const)("$part: a restarted node repeats $repeats of its 10 IDs", async ({ part, repeats }) => {
  const node = await probe(createServer({ part }));
  const before = await generateIds(node, 10);
  await node.restart();
  const after = await generateIds(node, 10);
  expect(countRepeats([...before, ...after])).toBe(repeats);
});
