/** Looks up the edge between two vertices by binary search, because a vertex can have 100,000 edges. */
import { countBefore } from "@gossip-glomers/trace";
import { type Edge, type Graph, relationsOf, targetOf } from "./graph.ts";
import { RW } from "./relation.ts";

export class EdgeIndex {
  readonly #graph: Graph;
  /** Each vertex's edges, sorted by target on first use. */
  readonly #sorted: (readonly Edge[] | undefined)[];

  /** @param graph must have no parallel edges, like the result of `subgraph` */
  constructor(graph: Graph) {
    this.#graph = graph;
    this.#sorted = new Array(graph.edges.length);
  }

  /** The relations by which `from` precedes `to`, directly or through a hub, or 0 if there are none. */
  relationsBetween(from: number, to: number): number {
    if (from === to) return 0;
    const direct = this.#directRelations(from, to);
    const edges = this.#sortedEdges(from);
    // Hubs have the highest numbers, so their edges come last.
    for (let i = edges.length - 1; i >= 0; i--) {
      const hub = targetOf(edges[i] ?? 0);
      if (hub < this.#graph.size) break;
      if (this.#directRelations(hub, to) !== 0) return direct | RW;
    }
    return direct;
  }

  /** The edges of `from` whose targets are numbered closest to `vertex`: up to `count` on each side. */
  edgesNear(from: number, vertex: number, count: number): readonly Edge[] {
    const edges = this.#sortedEdges(from);
    const position = countBefore(edges, targetOf, vertex);
    return edges.slice(Math.max(0, position - count), position + count);
  }

  #directRelations(from: number, to: number): number {
    const edges = this.#sortedEdges(from);
    const edge = edges[countBefore(edges, targetOf, to)];
    return edge !== undefined && targetOf(edge) === to ? relationsOf(edge) : 0;
  }

  #sortedEdges(vertex: number): readonly Edge[] {
    this.#sorted[vertex] ??= (this.#graph.edges[vertex] ?? []).toSorted((a, b) => a - b);
    return this.#sorted[vertex];
  }
}
