/**
 * Builds the topologies of Maelstrom's `--topology` option, for simulators and for nodes that prefer another
 * topology to the one they were sent.
 *
 * Neighbours are in exactly Maelstrom's order, which matters when a run is compared message by message.
 */

/** The neighbours of each node, as in a `topology` message. */
export type Topology = { readonly [node: string]: readonly string[] };

/** `treeB` is a tree with B children per node; `tree` is `tree2`. */
export type Layout = "line" | "grid" | "tree" | "tree2" | "tree3" | "tree4" | "total";

/** All layouts, in Maelstrom's order. */
export const layouts: readonly Layout[] = ["line", "grid", "tree", "tree2", "tree3", "tree4", "total"];

/**
 * Arranges `nodes`, in the given order, in a layout.
 *
 * A `line` with a single node returns `{}` rather than `{ n0: [] }`, to match Maelstrom.
 *
 * @throws {RangeError} if there is no such layout.
 */
export function layOut(layout: Layout, nodes: readonly string[]): Topology {
  if (!layouts.includes(layout))
    throw new RangeError(`layOut: there is no layout ${layout}; there are ${layouts.join(", ")}`);
  if (layout === "line" && nodes.length === 1) return {};
  // `Object.fromEntries` also works for a node named `__proto__`, which an assignment would not.
  return Object.fromEntries(
    nodes.map((node, index) => [
      node,
      getNeighbourIndexes(layout, index, nodes.length)
        .map((neighbourIndex) => nodes[neighbourIndex])
        .filter((neighbour) => neighbour !== undefined),
    ]),
  );
}

/** Returns the neighbours of `node`, or none if it is not in the topology. */
export function neighbours(topology: Topology, node: string): readonly string[] {
  // Ignore inherited properties, in case a node is named `constructor`.
  return Object.hasOwn(topology, node) ? (topology[node] ?? []) : [];
}

/** The result may contain out-of-range indexes, which the caller drops. */
function getNeighbourIndexes(layout: Layout, index: number, count: number): readonly number[] {
  switch (layout) {
    case "line":
      return [index - 1, index + 1];
    case "grid":
      return getGridNeighbours(index, Math.ceil(Math.sqrt(count)));
    case "tree":
    case "tree2":
      return getTreeNeighbours(index, 2);
    case "tree3":
      return getTreeNeighbours(index, 3);
    case "tree4":
      return getTreeNeighbours(index, 4);
    case "total":
      return Array.from({ length: count }, (_, peer) => peer).filter((peer) => peer !== index);
  }
}

/** Down, up, right, left in a square that is filled row by row; its last row may be short or missing. */
function getGridNeighbours(index: number, side: number): readonly number[] {
  const column = index % side;
  const indexes = [index + side, index - side];
  if (column < side - 1) indexes.push(index + 1);
  if (column > 0) indexes.push(index - 1);
  return indexes;
}

/** Parent, then children, with the nodes in heap order. */
function getTreeNeighbours(index: number, branching: number): readonly number[] {
  const children = Array.from({ length: branching }, (_, child) => index * branching + 1 + child);
  return index === 0 ? children : [Math.floor((index - 1) / branching), ...children];
}
