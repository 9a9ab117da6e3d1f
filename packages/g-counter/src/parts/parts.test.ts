/** Tests what each solution guarantees, and which guarantees only the next solution adds. */
import { attachService, seqKvInMemory } from "@gossip-glomers/kv-client/testing";
import { gCounter, type NodeSetup } from "@gossip-glomers/protocol";
import { cluster } from "@gossip-glomers/protocol/testing";
import { describe, expect, test } from "vitest";
import { server as compareAndSet } from "../../attempts/compare-and-set.ts";
import { server as readAndWrite } from "../../attempts/read-and-write.ts";
import { createServer } from "../index.ts";

/** Long enough for the final solution's cached total to expire. */
const SETTLE_MS = 5_000;

/** Starts three nodes, and a seq-kv that serves the stalest state that sequential consistency allows. */
async function startCluster(server: NodeSetup) {
  const { node, world, advance } = await cluster(server, { latencyMs: 10 });
  const pickStalest = (): number => 0;
  attachService(world, "seq-kv", seqKvInMemory(pickStalest, "clamped"));
  return {
    node,
    advance,
    add: (id: string, delta: number) => node(id).request("c1", gCounter.add, { delta }),
    read: async (id: string) => (await node(id).request("c1", gCounter.read, {})).value,
    countRequests: () => world.sent.filter(({ dest }) => dest === "seq-kv").length,
  };
}

/** Adds 1, 10 and 100 on three nodes at once, and returns what each of them reads later. */
async function addConcurrently(server: NodeSetup): Promise<number[]> {
  const { add, read, advance } = await startCluster(server);
  await Promise.all([add("n0", 1), add("n1", 10), add("n2", 100)]);
  await advance(SETTLE_MS);
  return [await read("n0"), await read("n1"), await read("n2")];
}

/** Adds 5 on one node, and returns what another node, which has added nothing, reads later. */
async function readOnIdleNode(server: NodeSetup): Promise<number> {
  const { add, read, advance } = await startCluster(server);
  await add("n0", 5);
  await advance(SETTLE_MS);
  return read("n1");
}

describe("the attempts", () => {
  test("a read followed by a write loses concurrent adds", async () => {
    expect(await addConcurrently(readAndWrite)).not.toContain(111);
  });

  test("compare-and-set without a read barrier leaves an idle node with a stale total", async () => {
    expect(await readOnIdleNode(compareAndSet)).toBe(0);
  });
});

describe.each(["4", "final"] as const)("%s", (part) => {
  const server = createServer({ part });

  test("the counter starts at 0", async () => {
    const { read } = await startCluster(server);
    expect(await read("n0")).toBe(0);
  });

  test("concurrent adds all count", async () => {
    expect(await addConcurrently(server)).toEqual([111, 111, 111]);
  });

  test("an idle node reads the current total", async () => {
    expect(await readOnIdleNode(server)).toBe(5);
  });

  test("an add is acknowledged only once it is stored, so it survives its node's crash", async () => {
    const { node, add, read } = await startCluster(server);
    await add("n0", 5);
    await node("n0").restart();
    await add("n0", 2);
    expect(await read("n0")).toBe(7);
  });
});

test.each([
  { part: "4", requests: 20 },
  { part: "final", requests: 0 },
] as const)("$part: after a read, the next ten take $requests requests to seq-kv", async (row) => {
  const { read, countRequests } = await startCluster(createServer({ part: row.part }));
  await read("n0");
  const before = countRequests();
  for (let count = 0; count < 10; count += 1) await read("n0");
  expect(countRequests() - before).toBe(row.requests);
});
