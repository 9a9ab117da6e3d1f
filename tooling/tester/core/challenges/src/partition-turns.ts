/**
 * The partitions of Maelstrom's nemesis (MAELSTROM.md 6), expressed as arguments of a script's `cut`. The
 * nemesis picks them at random, and an official test has time for about two. Extra tests go through them in
 * turn instead.
 */

/** The nodes on one side of a partition, or the links that it cuts. */
export type Cut = readonly string[];

/** Up to this size, a cluster has so few possible partitions that one run can test them all. */
const MAX_SMALL_CLUSTER_NODES = 5;

export function isSmallCluster(nodes: readonly string[]): boolean {
  return nodes.length <= MAX_SMALL_CLUSTER_NODES;
}

/**
 * Returns a series of `one` and `minority-third` partitions. Each node is cut off once. The first node gets
 * its own partition, because it is often a hub. The other nodes are grouped round-robin, to separate
 * neighbours in a 25-node grid.
 */
export function listThirds(nodes: readonly string[]): readonly Cut[] {
  const others = nodes.slice(1);
  const groupSize = Math.max(1, Math.floor(others.length / 3));
  const groupCount = Math.ceil(others.length / groupSize);
  const groups = Array.from({ length: groupCount }, (_, group) =>
    others.filter((_, index) => index % groupCount === group),
  );
  return [nodes.slice(0, 1), ...groups];
}

/**
 * Returns `majority` partitions, for five nodes or more. With five nodes, it cuts off each pair in turn. With
 * 25, it cuts off every second node, which breaks all links of the grid.
 */
export function listHalves(nodes: readonly string[]): readonly Cut[] {
  if (!isSmallCluster(nodes)) return [nodes.filter((_, index) => index % 2 === 1)];
  const pairs: Cut[] = [];
  // Order the pairs so that a cut link heals soon after dropping a message.
  for (const distance of [1, 2]) {
    for (const first of nodes.keys()) {
      const second = (first + distance) % nodes.length;
      pairs.push(nodes.filter((_, index) => index === first || index === second));
    }
  }
  return pairs;
}

/**
 * Returns `majorities-ring` partitions. A small cluster gets two different rings, so that every link is cut
 * at least once.
 */
export function listRings(nodes: readonly string[]): readonly Cut[] {
  if (!isSmallCluster(nodes)) return [cutToRing(nodes)];
  const evenNodes = nodes.filter((_, index) => index % 2 === 0);
  const oddNodes = nodes.filter((_, index) => index % 2 === 1);
  return [cutToRing(nodes), cutToRing([...evenNodes, ...oddNodes])];
}

/**
 * Cuts links so that each node receives only from its nearest ring neighbours. The node and those neighbours
 * form a majority. With three nodes, each receives only from its predecessor.
 */
export function cutToRing(ring: readonly string[]): Cut {
  const majority = Math.floor(ring.length / 2) + 1;
  const links: string[] = [];
  for (const [destIndex, dest] of ring.entries()) {
    const windowStart = destIndex - Math.floor(majority / 2);
    for (const [srcIndex, src] of ring.entries()) {
      const offset = (srcIndex - windowStart + ring.length) % ring.length;
      if (offset >= majority) links.push(`${src}->${dest}`);
    }
  }
  return links;
}
