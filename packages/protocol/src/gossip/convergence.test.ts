import { checkScenarios } from "@gossip-glomers/fault-scenarios";
import { expect, test } from "vitest";
import { createLogCluster } from "../../test/log-cluster.ts";
import { anyScenario, checkConvergenceBound, keepOnly, tightScenario } from "../../test/log-network.ts";

// `convergence.slow.test.ts` checks many more of these.
test("on any connected network, an entry crosses each link within 15 s and a round per node", async () => {
  await checkScenarios(anyScenario, 20, checkConvergenceBound);
});

// Without `MAX_HUB_SILENCE_MS`, only about 6 % of these scenarios fail, so the test needs this many runs.
test("that bound holds even if the entry is appended before anyone has noticed the partition", async () => {
  await checkScenarios(tightScenario, 150, checkConvergenceBound);
});

test("a node that takes over late and steps down at once still gets an entry within that bound", async () => {
  // The cluster is idle, so only a heartbeat shows n2 that n0 is unreachable. It then follows n1.
  const edges = [
    ["n0", "n3"],
    ["n3", "n2"],
    ["n2", "n1"],
  ] as const;
  await checkConvergenceBound({
    network: { nodeCount: 4, edges },
    options: { intervalMs: 500 },
    latencyMs: 10,
    healthyMs: 1_000,
    quietMs: 0,
    writerId: "n3",
  });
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
