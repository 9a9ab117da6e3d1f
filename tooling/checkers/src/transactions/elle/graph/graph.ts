/** A directed graph as adjacency lists. Vertices are numbered from 0. */
export type Graph = readonly (readonly Edge[])[];

/**
 * The target vertex and the relations (relation.ts), packed into one number. A history of 100,000
 * transactions has a million edges, which as objects would take ten times the memory and time.
 */
export type Edge = number;

const RELATION_BITS = 5;
const RELATION_MASK = (1 << RELATION_BITS) - 1;

export function edgeTo(vertex: number, relations: number): Edge {
  return (vertex << RELATION_BITS) | relations;
}

export function targetOf(edge: Edge): number {
  return edge >> RELATION_BITS;
}

export function relationsOf(edge: Edge): number {
  return edge & RELATION_MASK;
}

/** Collects edges in any order. It allows parallel edges and self-loops. */
export class GraphBuilder {
  readonly #vertexCount: number;
  readonly #sources: number[] = [];
  readonly #edges: Edge[] = [];

  constructor(vertexCount: number) {
    this.#vertexCount = vertexCount;
  }

  get isEmpty(): boolean {
    return this.#edges.length === 0;
  }

  link(from: number, to: number, relation: number): void {
    this.#sources.push(from);
    this.#edges.push(edgeTo(to, relation));
  }

  /** Allocates each list at its final length, because growing the lists would take most of the time. */
  build(): Graph {
    const degrees = new Int32Array(this.#vertexCount);
    for (const from of this.#sources) degrees[from] = (degrees[from] ?? 0) + 1;
    const graph = Array.from(degrees, (degree) => new Array<Edge>(degree));
    const filled = new Int32Array(this.#vertexCount);
    for (const [i, from] of this.#sources.entries()) {
      const slot = filled[from] ?? 0;
      const edges = graph[from];
      if (edges !== undefined) edges[slot] = this.#edges[i] ?? 0;
      filled[from] = slot + 1;
    }
    return graph;
  }
}

/**
 * The subgraph induced by `vertices`, renumbered in their order. It merges parallel edges and drops
 * self-loops.
 */
export function subgraph(graph: Graph, vertices: readonly number[]): Graph {
  const newNumbers = new Map(vertices.map((vertex, number) => [vertex, number]));
  // `slots[target]` is the index in `edges` of the edge to `target`. All vertices reuse this array without
  // clearing it, so check each entry before use.
  const slots = new Int32Array(vertices.length);
  return vertices.map((vertex) => {
    const edges: Edge[] = [];
    for (const edge of graph[vertex] ?? []) {
      const target = newNumbers.get(targetOf(edge));
      if (target === undefined || targetOf(edge) === vertex) continue;
      const slot = slots[target] ?? 0;
      const parallel = slot < edges.length ? edges[slot] : undefined;
      if (parallel !== undefined && targetOf(parallel) === target) {
        edges[slot] = parallel | relationsOf(edge);
      } else {
        slots[target] = edges.length;
        edges.push(edgeTo(target, relationsOf(edge)));
      }
    }
    return edges;
  });
}

/** The relations of all edges from `from` to `to`, or 0 if there is none. */
export function relationsBetween(graph: Graph, from: number, to: number): number {
  let relations = 0;
  for (const edge of graph[from] ?? []) {
    if (targetOf(edge) === to) relations |= relationsOf(edge);
  }
  return relations;
}
