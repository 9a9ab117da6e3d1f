/**
 * Breadth-first searches for short cycles within one strongly connected component.
 *
 * Finding the shortest cycle of a directed graph takes vertices times edges, so each search has a budget of
 * edges. Work is counted, not timed, so that no verdict depends on the machine. A search that has spent its
 * budget returns the shortest cycle that it has found so far.
 */
import { cyclicComponents, stronglyConnected } from "./components.ts";
import { type Edge, type Graph, relationsOf, targetOf } from "./graph.ts";
import { isEnteredByRw, vertexOfState, withoutAdjacentRw } from "./product-graph.ts";
import { RW, WW } from "./relation.ts";

/** The vertices of a cycle in order. The last has an edge to the first. */
export type Cycle = readonly number[];

/**
 * The endpoints of a path that would complete a cycle. Either they are the same vertex, or an rw edge leads
 * from `to` back to `from`. If `to` is a hub, the path may end at any vertex with an rw edge to `from`, so
 * one search covers all of the hub's readers.
 */
interface PathEnds {
  readonly from: number;
  readonly to: number;
}

/**
 * Whether the edge between two ordinary vertices exists and is labelled rw. A hub does not prove that: the
 * two may be the same vertex, or another relation between them may take precedence.
 */
type RwTest = (from: number, to: number) => boolean;

export class CycleSearch {
  /** Whether the last search spent its budget without finding a cycle. */
  isExhausted = false;
  readonly #graph: Graph;
  readonly #isRw: RwTest;
  readonly #budget: number;
  /** For each vertex, the number of the last path search that reached it. */
  readonly #reachedIn: Int32Array;
  /** Each vertex's predecessor in the last path search that reached the vertex. */
  readonly #parent: Int32Array;
  /** For each hub that the current path search has crossed, the edges that it could not follow yet. */
  readonly #skippedHubEdges = new Map<number, readonly Edge[]>();
  #pathSearchCount = 0;
  #remainingBudget = 0;

  /**
   * @param graph one component, in which each edge has a single relation
   * @param budget the number of edges that one search may look at
   */
  constructor(graph: Graph, isRw: RwTest, budget: number) {
    this.#graph = graph;
    this.#isRw = isRw;
    this.#budget = budget;
    this.#reachedIn = new Int32Array(graph.size);
    this.#parent = new Int32Array(graph.size);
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
    for (const [source, edges] of this.#graph.edges.entries()) {
      for (const edge of edges) {
        const writer = targetOf(edge);
        if (relationsOf(edge) === RW && !this.#isHub(writer)) candidates.push({ from: writer, to: source });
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
    const isRw: RwTest = (from, to) =>
      !isEnteredByRw(from) && this.#isRw(vertexOfState(from), vertexOfState(to));

    const search = new CycleSearch(product, isRw, this.#budget);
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
    const component = this.#numberComponents(relations);
    const distance = ({ from, to }: PathEnds): number => (component[from] ?? 0) - (component[to] ?? 0);
    const certain = candidates.filter((ends) => distance(ends) === 0);
    const possible = candidates.filter((ends) => distance(ends) > 0);

    let best: Cycle | null = null;
    this.#remainingBudget = this.#budget;
    for (const ends of [...certain, ...possible]) {
      const lengthLimit: number = best?.length ?? Number.POSITIVE_INFINITY;
      best = this.#shortestPath(ends, relations, accepts, lengthLimit, ends !== certain[0]) ?? best;
      if (best?.length === 2 || this.#remainingBudget < 0) break;
    }
    this.isExhausted = best === null && this.#remainingBudget < 0;
    return best;
  }

  /** Gives each hub the lowest component number among its readers, because a path may end at any of them. */
  #numberComponents(relations: number): Int32Array {
    const { size, edges } = this.#graph;
    const component = stronglyConnected(this.#graph, relations).fill(edges.length, size);
    for (const [reader, list] of edges.entries()) {
      for (const edge of list) {
        const hub = targetOf(edge);
        if (this.#isHub(hub)) component[hub] = Math.min(component[hub] ?? 0, component[reader] ?? 0);
      }
    }
    return component;
  }

  /**
   * Returns the vertices of a shortest path, or null if it finds none that is accepted and has fewer than
   * `lengthLimit` vertices.
   */
  #shortestPath(
    { from, to }: PathEnds,
    relations: number,
    accepts: (cycle: Cycle) => boolean,
    lengthLimit: number,
    obeysBudget: boolean,
  ): Cycle | null {
    const searchNumber = ++this.#pathSearchCount;
    const endsAtHub = this.#isHub(to);
    this.#reachedIn[from] = searchNumber;
    if (this.#skippedHubEdges.size > 0) this.#skippedHubEdges.clear();
    let frontier = [from];
    for (let length = from === to ? 1 : 2; frontier.length > 0 && length < lengthLimit; length++) {
      const nextFrontier: number[] = [];
      for (const vertex of frontier) {
        for (const edge of this.#edgesFrom(vertex, relations)) {
          if ((relationsOf(edge) & relations) === 0) continue;
          this.#remainingBudget -= 1;
          if (obeysBudget && this.#remainingBudget < 0) return null;
          const target = targetOf(edge);
          if (target === from && from === to) return this.#tracePath(from, vertex);
          if (this.#reachedIn[target] === searchNumber) continue;
          this.#reachedIn[target] = searchNumber;
          this.#parent[target] = vertex;
          nextFrontier.push(target);

          const closesCycle = endsAtHub ? this.#isRw(target, from) : target === to;
          if (!closesCycle) continue;
          const cycle = this.#tracePath(from, target);
          if (accepts(cycle)) return cycle;
          if (!endsAtHub) return null;
          this.#remainingBudget -= cycle.length;
        }
      }
      frontier = nextFrontier;
    }
    return null;
  }

  /**
   * Returns the edges of `vertex`, with each edge to a hub replaced by the rw edges that it stands for. It
   * omits hub edges that this path search has already followed, so a search takes linear time.
   */
  #edgesFrom(vertex: number, relations: number): readonly Edge[] {
    const { size, edges } = this.#graph;
    const list = edges[vertex] ?? [];
    if (size === edges.length || (relations & RW) === 0) return list;
    const expanded: Edge[] = [];
    for (const edge of list) {
      const hub = targetOf(edge);
      if (!this.#isHub(hub)) {
        expanded.push(edge);
        continue;
      }
      const skipped: Edge[] = [];
      for (const hubEdge of this.#skippedHubEdges.get(hub) ?? edges[hub] ?? []) {
        if (this.#isRw(vertex, targetOf(hubEdge))) expanded.push(hubEdge);
        else skipped.push(hubEdge);
      }
      this.#skippedHubEdges.set(hub, skipped);
    }
    // Charge for the expansion now, because the search may end before it looks at these edges.
    this.#remainingBudget -= expanded.length;
    return expanded;
  }

  #isHub(vertex: number): boolean {
    return vertex >= this.#graph.size;
  }

  #tracePath(from: number, last: number): Cycle {
    const backwards: number[] = [];
    for (let vertex = last; vertex !== from; vertex = this.#parent[vertex] ?? from) backwards.push(vertex);
    return [from, ...backwards.reverse()];
  }
}
