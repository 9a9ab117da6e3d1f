/**
 * Chooses the targets of random faults: the links of a partition (MAELSTROM.md section 6) or of a one-way
 * fault, the nodes to pause or kill, and the errors of their clocks.
 */

import type { ClockSkew, Grudge } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";

export const PARTITION_KINDS = ["one", "majority", "minority-third", "majorities-ring"] as const;

export type PartitionKind = (typeof PARTITION_KINDS)[number];

/** The smallest cluster in which each kind of partition cuts a link. */
const MIN_NODES: { readonly [kind in PartitionKind]: number } = {
  one: 2,
  majority: 2,
  "minority-third": 4,
  "majorities-ring": 3,
};

/** Picks a kind of partition that cuts a link. A single node has no links, so any kind will do there. */
export function drawCuttingKind(nodeCount: number, random: Random): PartitionKind {
  for (;;) {
    const kind = random.choice(PARTITION_KINDS);
    if (nodeCount === 1 || nodeCount >= MIN_NODES[kind]) return kind;
  }
}

/** Picks a random partition of the given kind. In a small cluster, it may cut no links. */
export function drawGrudge(kind: PartitionKind, nodes: readonly string[], random: Random): Grudge {
  switch (kind) {
    case "one":
      return splitCluster(nodes, 1, random);
    case "majority":
      return splitCluster(nodes, Math.floor(nodes.length / 2), random);
    case "minority-third":
      return splitCluster(nodes, Math.max(0, Math.floor((nodes.length - 1) / 3)), random);
    case "majorities-ring":
      return drawMajoritiesRing(nodes, random);
  }
}

/** Separates `size` random nodes from the rest, in both directions. */
function splitCluster(nodes: readonly string[], size: number, random: Random): Grudge {
  const shuffled = random.shuffle(nodes);
  return separate(shuffled.slice(0, size), shuffled.slice(size));
}

/**
 * Splits the cluster into a bare majority, and a minority that contains `node`. In a two-node cluster,
 * isolates only `node`.
 */
export function drawMinorityAround(
  node: string,
  nodes: readonly string[],
  random: Random,
): { readonly minority: readonly string[]; readonly grudge: Grudge } {
  const majority = Math.floor(nodes.length / 2) + 1;
  const peers = random.shuffle(nodes.filter((other) => other !== node));
  const minority = [node, ...peers.slice(majority)];
  return { minority, grudge: separate(minority, peers.slice(0, majority)) };
}

function separate(minority: readonly string[], rest: readonly string[]): Grudge {
  const grudge = new Map<string, ReadonlySet<string>>();
  for (const node of minority) grudge.set(node, new Set(rest));
  for (const node of rest) grudge.set(node, new Set(minority));
  return grudge;
}

/** Jepsen builds an exact ring up to this cluster size, and a random graph above it. */
const MAX_EXACT_RING_NODES = 5;

/** Lets every node see a different majority. This breaks protocols that assume a single majority. */
function drawMajoritiesRing(nodes: readonly string[], random: Random): Grudge {
  const majority = Math.floor(nodes.length / 2) + 1;
  return nodes.length <= MAX_EXACT_RING_NODES
    ? buildExactRing(random.shuffle(nodes), majority)
    : drawBalancedGraph(nodes, majority, random);
}

/**
 * Each node receives from a window of `majority` adjacent nodes on the ring. An odd window is centred on the
 * node, so links are symmetric. An even window is off-centre: with three nodes, a receives from b, b from c,
 * and c from a.
 */
function buildExactRing(ring: readonly string[], majority: number): Grudge {
  const grudge = new Map<string, ReadonlySet<string>>();
  for (const start of ring.keys()) {
    const window = Array.from({ length: majority }, (_, offset) => ring[(start + offset) % ring.length]);
    const node = window[Math.floor(majority / 2)];
    if (node !== undefined) grudge.set(node, exclude(ring, new Set(window)));
  }
  return grudge;
}

/**
 * Repeatedly links the two unlinked nodes of lowest degree, until every node reaches a majority. Links are
 * symmetric, and degrees stay as even as possible, so that no node becomes a hub.
 */
function drawBalancedGraph(nodes: readonly string[], majority: number, random: Random): Grudge {
  const vertices = nodes.map((node) => ({ node, neighbours: new Set([node]) }));
  for (;;) {
    // The sort is stable, so shuffling first breaks ties at random.
    const byDegree = random.shuffle(vertices).sort((a, b) => a.neighbours.size - b.neighbours.size);
    const [lowest] = byDegree;
    if (lowest === undefined || lowest.neighbours.size >= majority) break;
    const partner = byDegree.find(({ node }) => !lowest.neighbours.has(node));
    if (partner === undefined) break;
    lowest.neighbours.add(partner.node);
    partner.neighbours.add(lowest.node);
  }
  return new Map(vertices.map(({ node, neighbours }) => [node, exclude(nodes, neighbours)]));
}

function exclude(nodes: readonly string[], excluded: ReadonlySet<string | undefined>): ReadonlySet<string> {
  return new Set(nodes.filter((node) => !excluded.has(node)));
}

/** `deaf` blocks all links to a node, `mute` all links from a node, and `link` a single directed link. */
export const ONE_WAY_KINDS = ["deaf", "mute", "link"] as const;

export type OneWayKind = (typeof ONE_WAY_KINDS)[number];

/**
 * Draws links that fail in one direction only. For example, a node that receives but cannot send looks dead
 * to its peers. Returns no links for a single-node cluster. Among Maelstrom's partitions, only
 * `majorities-ring` has one-way links, and only in small clusters.
 */
export function drawOneWayGrudge(kind: OneWayKind, nodes: readonly string[], random: Random): Grudge {
  const [target, ...others] = random.shuffle(nodes);
  const [first] = others;
  if (target === undefined || first === undefined) return new Map();
  switch (kind) {
    case "deaf":
      return new Map([[target, new Set(others)]]);
    case "mute":
      return new Map(others.map((other) => [other, new Set([target])]));
    case "link":
      return new Map([[target, new Set([first])]]);
  }
}

/** The node specs of `jepsen.nemesis.combined`, which select the nodes to pause or kill. */
export const NODE_SPECS = ["one", "minority-third", "minority", "majority", "all"] as const;

export type NodeSpec = (typeof NODE_SPECS)[number];

/**
 * Picks random target nodes, always at least one. Jepsen differs: in a small cluster it may pick an empty
 * minority, and the fault then does nothing.
 */
export function drawTargets(spec: NodeSpec, nodes: readonly string[], random: Random): readonly string[] {
  const majority = Math.floor(nodes.length / 2) + 1;
  const sizes: { readonly [name in NodeSpec]: number } = {
    one: 1,
    "minority-third": Math.floor((nodes.length - 1) / 3),
    minority: majority - 1,
    majority,
    all: nodes.length,
  };
  return random.shuffle(nodes).slice(0, Math.max(1, sizes[spec]));
}

/**
 * Upper bounds for a clock jump. The smallest models an NTP synchronization error, and the largest a wrong
 * time zone.
 */
const MAX_OFFSETS_MS = [100, 1_000, 10_000, 3_600_000];
const MAX_DRIFT_PERCENT = 50;

/** Draws a jump or a drift, in either direction. */
export function drawClockSkew(random: Random): ClockSkew {
  const sign = random.choice([-1, 1]);
  const jump = { offsetMs: sign * (1 + random.integer(random.choice(MAX_OFFSETS_MS))), driftPercent: 0 };
  const drift = { offsetMs: 0, driftPercent: sign * (1 + random.integer(MAX_DRIFT_PERCENT)) };
  return random.choice([jump, jump, drift]);
}
