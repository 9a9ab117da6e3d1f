import { RW } from "./relation.ts";

/**
 * A directed graph as adjacency lists. Vertices are numbered from 0.
 *
 * If n transactions read a version and n overwrite it, there are n² rw edges. A *hub* represents them with
 * 2n: it is an extra vertex with an rw edge from each reader, and an rw edge to each writer.
 *
 *     r1 ─┐        ┌─> w1
 *         ├─> hub ─┤          stands for r1 → w1, r1 → w2, r2 → w1 and r2 → w2
 *     r2 ─┘        └─> w2
 *
 * A hub is never part of a result, and adds nothing to the length of a path. A transaction can be both a
 * reader and a writer, but its path through the hub to itself is not a cycle.
 */
export interface Graph {
  /** The number of ordinary vertices. The vertices from this number on are hubs. */
  readonly size: number;
  readonly edges: readonly (readonly Edge[])[];
}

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
  readonly #size: number;
  #vertexCount: number;
  readonly #sources: number[] = [];
  readonly #edges: Edge[] = [];

  constructor(size: number) {
    this.#size = size;
    this.#vertexCount = size;
  }

  get isEmpty(): boolean {
    return this.#edges.length === 0;
  }

  link(from: number, to: number, relation: number): void {
    this.#sources.push(from);
    this.#edges.push(edgeTo(to, relation));
  }

  /** Adds an rw edge from each reader to each writer other than itself. */
  linkThroughHub(readers: readonly number[], writers: readonly number[]): void {
    const hub = this.#vertexCount++;
    for (const reader of readers) this.link(reader, hub, RW);
    for (const writer of writers) this.link(hub, writer, RW);
  }

  /** Allocates each list at its final length, because growing the lists would take most of the time. */
  build(): Graph {
    const degrees = new Int32Array(this.#vertexCount);
    for (const from of this.#sources) degrees[from] = (degrees[from] ?? 0) + 1;
    const lists = Array.from(degrees, (degree) => new Array<Edge>(degree));
    const filled = new Int32Array(this.#vertexCount);
    for (const [i, from] of this.#sources.entries()) {
      const slot = filled[from] ?? 0;
      const edges = lists[from];
      if (edges !== undefined) edges[slot] = this.#edges[i] ?? 0;
      filled[from] = slot + 1;
    }
    return { size: this.#size, edges: lists };
  }
}

/**
 * The subgraph induced by `vertices`, renumbered in their order, in which hubs must come last. It merges
 * parallel edges and drops self-loops.
 */
export function subgraph(graph: Graph, vertices: readonly number[]): Graph {
  const newNumbers = new Map(vertices.map((vertex, number) => [vertex, number]));
  // `slots[target]` is the index in `edges` of the edge to `target`. All vertices reuse this array without
  // clearing it, so check each entry before use.
  const slots = new Int32Array(vertices.length);
  const lists = vertices.map((vertex) => {
    const edges: Edge[] = [];
    for (const edge of graph.edges[vertex] ?? []) {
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
  return { size: withoutHubs(graph, vertices).length, edges: lists };
}

export function withoutHubs({ size }: Graph, vertices: readonly number[]): readonly number[] {
  return vertices.filter((vertex) => vertex < size);
}
