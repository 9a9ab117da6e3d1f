/**
 * Breadth-first searches for short cycles within one strongly connected component.
 *
 * Finding the shortest cycle of a directed graph takes vertices times edges, so each search has a budget of
 * edges. Work is counted, not timed, so that no verdict depends on the machine. A search that has spent its
 * budget returns the shortest cycle that it has found so far.
 */
import { cyclicComponents, stronglyConnected } from "./components.ts";
import { type Graph, relationsOf, targetOf } from "./graph.ts";
import { vertexOfState, withoutAdjacentRw } from "./product-graph.ts";
import { RW, WW } from "./relation.ts";

/** The vertices of a cycle in order. The last has an edge to the first. */
export type Cycle = readonly number[];

/**
 * The endpoints of a path that would complete a cycle. Either they are the same vertex, or an rw edge leads
 * from `to` back to `from`.
 */
interface PathEnds {
  readonly from: number;
  readonly to: number;
}

export class CycleSearch {
  /** Whether the last search spent its budget without finding a cycle. */
  isExhausted = false;
  readonly #graph: Graph;
  readonly #budget: number;
  /** For each vertex, the number of the last path search that reached it. */
  readonly #reachedIn: Int32Array;
  /** Each vertex's predecessor in the last path search that reached the vertex. */
  readonly #parent: Int32Array;
  #pathSearchCount = 0;
  #remainingBudget = 0;

  /**
   * @param graph one component, in which each edge has a single relation
   * @param budget the number of edges that one search may look at
   */
  constructor(graph: Graph, budget: number) {
    this.#graph = graph;
    this.#budget = budget;
    this.#reachedIn = new Int32Array(graph.length);
    this.#parent = new Int32Array(graph.length);
  }

  /**
   * Finds a shortest cycle using only edges in `relations`. If cycles exist, it returns one even when the
   * budget runs out.
   */
  findCycle(relations: number): Cycle | null {
    const vertices = cyclicComponents(this.#graph, relations).flat();
    vertices.sort((a, b) => a - b);
    const candidates = vertices.map((vertex) => ({ from: vertex, to: vertex }));
    return this.#shortestCycle(candidates, relations);
  }

  /** A shortest cycle that consists of one rw edge and a path of edges in `relations`. */
  findCycleThroughRw(relations: number, accepts?: (cycle: Cycle) => boolean): Cycle | null {
    const candidates: PathEnds[] = [];
    for (const [reader, edges] of this.#graph.entries()) {
      for (const edge of edges) {
        if (relationsOf(edge) === RW) candidates.push({ from: targetOf(edge), to: reader });
      }
    }
    return this.#shortestCycle(candidates, relations, accepts);
  }

  /**
   * A shortest cycle of rw edges and edges in `relations`, in which no two rw edges are adjacent.
   *
   * The search runs on a product graph with two states per transaction. It rejects a cycle that visits both
   * states, because such a cycle repeats a transaction. Rejecting is safe: the shortest cycle repeats a
   * transaction only if some cycle has fewer than two rw edges. In that case, the component already violates
   * a weaker model.
   */
  findCycleWithNonadjacentRw(relations: number): Cycle | null {
    const product = withoutAdjacentRw(this.#graph, relations);
    const toVertices = (states: Cycle): Cycle => states.map(vertexOfState);
    const isSimple = (states: Cycle): boolean => new Set(toVertices(states)).size === states.length;

    const search = new CycleSearch(product, this.#budget);
    const states = search.findCycleThroughRw(WW | RW, isSimple);
    this.isExhausted = search.isExhausted;
    return states === null ? null : toVertices(states);
  }

  #shortestCycle(
    candidates: readonly PathEnds[],
    relations: number,
    accepts: (cycle: Cycle) => boolean = () => true,
  ): Cycle | null {
    // Use strongly connected components to skip hopeless candidates. A path is `certain` if both ends are in
    // the same component. It is `possible` if `from` has the higher component number, because edges lead to
    // lower numbers. The search for the first `certain` path ignores the budget, so it always yields a cycle.
    const component = stronglyConnected(this.#graph, relations);
    const distance = ({ from, to }: PathEnds): number => (component[from] ?? 0) - (component[to] ?? 0);
    const certain = candidates.filter((ends) => distance(ends) === 0);
    const possible = candidates.filter((ends) => distance(ends) > 0);

    let best: Cycle | null = null;
    this.#remainingBudget = this.#budget;
    for (const ends of [...certain, ...possible]) {
      const lengthLimit = best?.length ?? Number.POSITIVE_INFINITY;
      const cycle = this.#shortestPath(ends, relations, lengthLimit, ends !== certain[0]);
      if (cycle !== null && accepts(cycle)) best = cycle;
      if (best?.length === 2 || this.#remainingBudget < 0) break;
    }
    this.isExhausted = best === null && this.#remainingBudget < 0;
    return best;
  }

  /**
   * Returns the vertices of a shortest path, or null if it finds none with fewer than `lengthLimit` vertices.
   */
  #shortestPath(ends: PathEnds, relations: number, lengthLimit: number, obeysBudget: boolean): Cycle | null {
    const { from, to } = ends;
    const searchNumber = ++this.#pathSearchCount;
    this.#reachedIn[from] = searchNumber;
    let frontier = [from];
    for (let length = from === to ? 1 : 2; frontier.length > 0 && length < lengthLimit; length++) {
      const nextFrontier: number[] = [];
      for (const vertex of frontier) {
        for (const edge of this.#graph[vertex] ?? []) {
          if ((relationsOf(edge) & relations) === 0) continue;
          this.#remainingBudget -= 1;
          if (obeysBudget && this.#remainingBudget < 0) return null;
          const target = targetOf(edge);
          if (target === to) return this.#tracePath(ends, vertex);
          if (this.#reachedIn[target] === searchNumber) continue;
          this.#reachedIn[target] = searchNumber;
          this.#parent[target] = vertex;
          nextFrontier.push(target);
        }
      }
      frontier = nextFrontier;
    }
    return null;
  }

  /** @param last the vertex from which the search reached `to` */
  #tracePath({ from, to }: PathEnds, last: number): Cycle {
    const backwards = from === to ? [] : [to];
    for (let vertex = last; vertex !== from; vertex = this.#parent[vertex] ?? from) backwards.push(vertex);
    return [from, ...backwards.reverse()];
  }
}
