/** Checks the bound on convergence in `docs/gossip.md`, on networks in which only some links work. */
import { listNodeIds } from "@gossip-glomers/fault-scenarios";
import * as fc from "fast-check";
import { expect } from "vitest";
import type { GossipLogOptions } from "../src/gossip/index.ts";
import { createLogCluster, type LogCluster } from "./log-cluster.ts";

/** For each link, the bound allows this delay plus one round per node. */
const BASE_MS_PER_LINK = 15_000;

/** A working link between two nodes, in both directions. */
type Edge = readonly [string, string];

interface Network {
  readonly nodeCount: number;
  readonly edges: readonly Edge[];
}

interface NetworkScenario {
  readonly network: Network;
  readonly options: GossipLogOptions;
  readonly latencyMs: number;
  /** How long all links work. */
  readonly healthyMs: number;
  /** The time between the partition and the append. */
  readonly quietMs: number;
  readonly writerId: string;
}

/** Draws a random spanning tree plus a few edges. A denser network would converge through the hubs alone. */
function drawConnectedNetwork(nodeCount: number, maxShortcuts: number): fc.Arbitrary<Network> {
  const nodeIds = listNodeIds(nodeCount);
  const anyNode = fc.constantFrom(...nodeIds);
  const tree = fc.shuffledSubarray(nodeIds, { minLength: nodeCount }).chain((order) => {
    const edgesToEarlierNodes = order
      .slice(1)
      .map((id, index) => fc.tuple(fc.constant(id), fc.constantFrom(...order.slice(0, index + 1))));
    return fc.tuple(...edgesToEarlierNodes);
  });
  const shortcuts = fc.array(fc.tuple(anyNode, anyNode), { maxLength: maxShortcuts });
  return fc.tuple(tree, shortcuts).map((edges) => ({ nodeCount, edges: edges.flat() }));
}

/** Networks of up to ten nodes, with any options, and an append at any time after the partition. */
export const anyScenario: fc.Arbitrary<NetworkScenario> = fc.integer({ min: 4, max: 10 }).chain((nodeCount) =>
  fc.record({
    network: drawConnectedNetwork(nodeCount, 3),
    options: fc.constantFrom(
      { intervalMs: 500 },
      { intervalMs: 2_000 },
      { intervalMs: 2_000, batchDelayMs: 200 },
    ),
    latencyMs: fc.nat(100),
    healthyMs: fc.nat(12_000),
    quietMs: fc.nat(25_000),
    writerId: fc.constantFrom(...listNodeIds(nodeCount)),
  }),
);

/**
 * The scenarios in which the bound has the least slack. Few nodes and short rounds make it small. An append right
 * after the partition must also wait for the heartbeats that reveal the partition.
 */
export const tightScenario: fc.Arbitrary<NetworkScenario> = fc
  .integer({ min: 4, max: 6 })
  .chain((nodeCount) =>
    fc.record({
      network: drawConnectedNetwork(nodeCount, 0),
      options: fc.constantFrom({ intervalMs: 500 }, { intervalMs: 500, batchDelayMs: 100 }),
      latencyMs: fc.nat(100),
      healthyMs: fc.integer({ min: 1_000, max: 4_000 }),
      quietMs: fc.nat(1_000),
      writerId: fc.constantFrom(...listNodeIds(nodeCount)),
    }),
  );

/** Drops all messages except those on these links. */
export function keepOnly(cluster: LogCluster, edges: readonly Edge[]): void {
  const routes = new Set(edges.flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]));
  cluster.dropMessages(({ src, dest }) => !routes.has(`${src}>${dest}`));
}

/** Appends an entry, and checks that it crosses each link of its shortest paths within the bound. */
export async function checkConvergenceBound(scenario: NetworkScenario): Promise<void> {
  const { network, options, latencyMs, healthyMs, quietMs, writerId } = scenario;
  const nodeIds = listNodeIds(network.nodeCount);
  const cluster = await createLogCluster(nodeIds, options, latencyMs);
  await cluster.advance(healthyMs);
  keepOnly(cluster, network.edges);
  await cluster.advance(quietMs);

  cluster.node(writerId).log.append(7);
  const isEverywhere = (): boolean => nodeIds.every((id) => cluster.node(id).values.length > 0);
  const maxMsPerLink = BASE_MS_PER_LINK + nodeIds.length * options.intervalMs;
  let dueIds: ReadonlySet<string> = new Set([writerId]);
  while (!isEverywhere()) {
    dueIds = addNeighbours(dueIds, network.edges);
    await cluster.node(writerId).testNode.world.advanceUntil(isEverywhere, maxMsPerLink);
    for (const id of dueIds) expect(cluster.node(id).values, id).toEqual([7]);
  }
}

function addNeighbours(nodeIds: ReadonlySet<string>, edges: readonly Edge[]): ReadonlySet<string> {
  const touchingEdges = edges.filter(([a, b]) => nodeIds.has(a) || nodeIds.has(b));
  return new Set([...nodeIds, ...touchingEdges.flat()]);
}
