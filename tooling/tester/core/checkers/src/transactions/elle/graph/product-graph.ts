/**
 * Snapshot isolation prohibits exactly the cycles in which no two rw edges are adjacent. Those are the cycles
 * of a product graph with two states for each vertex v: 2v + 1 if v was entered by an rw edge, and 2v if not.
 * Only state 2v has outgoing rw edges, unless v is a hub, which continues the rw edge that entered it.
 */
import { cyclicComponents } from "./components.ts";
import { type Edge, edgeTo, type Graph, relationsOf, targetOf } from "./graph.ts";
import { RW, WW } from "./relation.ts";

/**
 * Builds the product graph from the rw edges and the edges in `relations`. Edges in `relations` are
 * relabelled as WW.
 */
export function withoutAdjacentRw(graph: Graph, relations: number): Graph {
  const lists = graph.edges.flatMap((edges, vertex) => {
    const all: Edge[] = [];
    for (const edge of edges) {
      if ((relationsOf(edge) & relations) !== 0) all.push(edgeTo(2 * targetOf(edge), WW));
      if ((relationsOf(edge) & RW) !== 0) all.push(edgeTo(2 * targetOf(edge) + 1, RW));
    }
    const isHub = vertex >= graph.size;
    return isHub ? [[], all] : [all, all.filter((edge) => relationsOf(edge) !== RW)];
  });
  return { size: 2 * graph.size, edges: lists };
}

export function isEnteredByRw(state: number): boolean {
  return state % 2 === 1;
}

export function vertexOfState(state: number): number {
  return state >> 1;
}

/**
 * Returns the cyclic components of Elle's "extension" graph. An extension edge is either an edge a → b in
 * `relations`, or such an edge followed by an rw edge b → c. A vertex is excluded if it occurs only in the
 * middle of a → b → c.
 */
export function cyclicComponentsOfExtension(graph: Graph, relations: number): readonly (readonly number[])[] {
  const product = withoutAdjacentRw(graph, relations);
  return cyclicComponents(product, WW | RW).map((states) => {
    const members = new Set(states);
    const beginsEdge = (state: number): boolean =>
      (product.edges[state] ?? []).some((edge) => relationsOf(edge) === WW && members.has(targetOf(edge)));
    return [...new Set(states.filter(beginsEdge).map(vertexOfState))];
  });
}
