import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createLogCluster, type LogCluster } from "../../test/log-cluster.ts";

/** For each link, `docs/gossip.md` allows this delay plus one round per node. */
const BASE_MS_PER_LINK = 15_000;

const MAX_NODE_COUNT = 10;

/** A working link between two nodes, in both directions. */
type Edge = readonly [string, string];

/**
 * Generates a random spanning tree plus a few edges. A denser network would converge through the hubs alone.
 */
function connectedNetwork(nodeCount: number): fc.Arbitrary<{ nodeIds: string[]; edges: Edge[] }> {
  const nodeIds = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  const anyNode = fc.constantFrom(...nodeIds);
  const tree = fc.shuffledSubarray(nodeIds, { minLength: nodeCount }).chain((order) => {
    const edgesToEarlierNodes = order
      .slice(1)
      .map((id, index) => fc.tuple(fc.constant(id), fc.constantFrom(...order.slice(0, index + 1))));
    return fc.tuple(...edgesToEarlierNodes);
  });
  const shortcuts = fc.array(fc.tuple(anyNode, anyNode), { maxLength: 3 });
  return fc.tuple(tree, shortcuts).map((edges) => ({ nodeIds, edges: edges.flat() }));
}

function keepOnly(cluster: LogCluster, edges: readonly Edge[]): void {
  const routes = new Set(edges.flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]));
  cluster.dropMessages(({ src, dest }) => !routes.has(`${src}>${dest}`));
}

function addNeighbours(nodeIds: ReadonlySet<string>, edges: readonly Edge[]): ReadonlySet<string> {
  const touchingEdges = edges.filter(([a, b]) => nodeIds.has(a) || nodeIds.has(b));
  return new Set([...nodeIds, ...touchingEdges.flat()]);
}

const scenarios = fc.record({
  network: fc.integer({ min: 4, max: MAX_NODE_COUNT }).chain(connectedNetwork),
  options: fc.constantFrom(
    { intervalMs: 500 },
    { intervalMs: 2_000 },
    { intervalMs: 2_000, batchDelayMs: 200 },
  ),
  latencyMs: fc.integer({ min: 0, max: 100 }),
  healthyMs: fc.integer({ min: 0, max: 12_000 }),
  quietMs: fc.integer({ min: 0, max: 25_000 }),
  writerIndex: fc.nat(),
});

test("on any connected network, an entry crosses each link within 15 s and a round per node", async () => {
  const property = fc.property(fc.noBias(scenarios), async (scenario) => {
    const { nodeIds, edges } = scenario.network;
    const cluster = await createLogCluster(nodeIds.length, scenario.options, scenario.latencyMs);
    await cluster.advance(scenario.healthyMs);
    keepOnly(cluster, edges);
    await cluster.advance(scenario.quietMs);

    const writerId = `n${scenario.writerIndex % nodeIds.length}`;
    cluster.node(writerId).log.append(7);
    const maxMsPerLink = BASE_MS_PER_LINK + nodeIds.length * scenario.options.intervalMs;
    let dueIds: ReadonlySet<string> = new Set([writerId]);
    while (nodeIds.some((id) => cluster.node(id).values.length === 0)) {
      dueIds = addNeighbours(dueIds, edges);
      await cluster.advance(maxMsPerLink);
      for (const id of dueIds) expect(cluster.node(id).values, id).toEqual([7]);
    }
  });
  await fc.assert(property, { numRuns: 10 });
});

test("a node that takes over late and steps down at once still gets an entry within that bound", async () => {
  const nodeCount = 4;
  const intervalMs = 500;
  const cluster = await createLogCluster(nodeCount, { intervalMs });
  await cluster.advance(1_000);
  // The cluster is idle, so only a heartbeat shows n2 that n0 is unreachable. It then follows n1.
  keepOnly(cluster, [
    ["n0", "n3"],
    ["n3", "n2"],
    ["n2", "n1"],
  ]);
  cluster.node("n3").log.append(7);

  await cluster.advance(BASE_MS_PER_LINK + nodeCount * intervalMs);
  expect(cluster.node("n2").values).toEqual([7]);
});

test("two followers of different hubs exchange entries, with one push and one ack in ten seconds", async () => {
  const cluster = await createLogCluster(4, { intervalMs: 1_000, batchDelayMs: 100 });
  keepOnly(cluster, [
    ["n0", "n2"],
    ["n2", "n3"],
    ["n3", "n1"],
  ]);
  await cluster.advance(15_000);
  cluster.node("n0").log.append(1);
  cluster.node("n1").log.append(2);

  const routes = await cluster.recordGossip(20_000);
  const betweenFollowers = routes.filter((route) => route === "n3>n2" || route === "n2>n3");
  expect(betweenFollowers).toEqual(["n3>n2", "n2>n3", "n3>n2", "n2>n3"]);
  expect(cluster.node("n0").values).toEqual([1, 2]);
  expect(cluster.node("n1").values).toEqual([2, 1]);
});

test("in a long partition, a follower pushes to its other peers in turn, one per round", async () => {
  // A peer is due for a push after ten seconds. Visiting all peers takes longer, so several are due in every
  // round.
  const intervalMs = 4_000;
  const cluster = await createLogCluster(7, { intervalMs });
  keepOnly(cluster, [["n1", "n6"]]);
  await cluster.advance(30_000);

  const extraRoutes: string[] = [];
  for (let round = 0; round < 5; round += 1) {
    const routes = await cluster.recordGossip(intervalMs);
    extraRoutes.push(...routes.filter((route) => route.startsWith("n6>") && route !== "n6>n1"));
  }
  expect(extraRoutes.toSorted()).toEqual(["n6>n0", "n6>n2", "n6>n3", "n6>n4", "n6>n5"]);
});

test("two followers of the same hub do not send each other the entries that it has relayed", async () => {
  const cluster = await createLogCluster(4, { intervalMs: 1_000, batchDelayMs: 100 });
  const betweenFollowers: string[] = [];
  cluster.dropMessages(({ src, dest, body }) => {
    if (src === "n3" && dest === "n2") betweenFollowers.push(JSON.stringify(body));
    return src === "n0" || dest === "n0";
  });
  await cluster.advance(30_000);
  betweenFollowers.length = 0;
  const value = 987_654_321;
  cluster.node("n1").log.append(value);
  await cluster.advance(30_000);

  expect(cluster.node("n3").values).toEqual([value]);
  expect(betweenFollowers).not.toEqual([]);
  expect(betweenFollowers.filter((body) => body.includes(String(value)))).toEqual([]);
});
