/**
 * A directed acyclic graph that maintains a topological order as edges are added and removed.
 *
 * The order keeps searches short: a path from `a` to `b` visits only nodes that lie between the two. If a new
 * edge points backwards, we repair the order by moving the source and its ancestors in front of the target (a
 * mirror image of Marchetti-Spaccamela, Nanni and Rohnert 1996).
 */
import type { WorkMeter } from "./work-meter.ts";

/**
 * A fixed graph in compressed sparse row form. Build it node by node: add the predecessors, then end the
 * node.
 */
export class PredecessorLists {
  /** The predecessors of node `v` are `predecessors.subarray(offsets[v], offsets[v + 1])`. */
  readonly offsets: Int32Array;
  predecessors: Int32Array = new Int32Array(64);
  nodeCount = 0;
  #edgeCount = 0;

  constructor(maxNodeCount: number) {
    this.offsets = new Int32Array(maxNodeCount + 1);
  }

  addPredecessor(node: number): void {
    if (this.#edgeCount === this.predecessors.length) {
      const grown = new Int32Array(2 * this.#edgeCount);
      grown.set(this.predecessors);
      this.predecessors = grown;
    }
    this.predecessors[this.#edgeCount++] = node;
  }

  /** @returns the number of the node */
  endNode(): number {
    this.offsets[this.nodeCount + 1] = this.#edgeCount;
    return this.nodeCount++;
  }
}

/** A path's nodes in order, and its edge labels. Only edges from `addEdges` have labels. */
export interface Path<Label> {
  readonly nodes: readonly number[];
  readonly labels: readonly Label[];
}

interface AddedEdge<Label> {
  readonly from: number;
  readonly label: Label;
}

export type SortResult =
  | { readonly kind: "order"; readonly order: Int32Array }
  /** The first and the last node are the same. */
  | { readonly kind: "cycle"; readonly nodes: readonly number[] };

/**
 * Sorts topologically. Keeps the order of `preferred`, but moves each node's ancestors in front of that node.
 */
export function sortTopologically(graph: PredecessorLists, preferred: Iterable<number>): SortResult {
  const { nodeCount, offsets, predecessors } = graph;
  const UNSEEN = 0;
  const ON_STACK = 1;
  const PLACED = 2;
  const state = new Uint8Array(nodeCount);
  const nextEdge = offsets.slice();
  const order = new Int32Array(nodeCount);
  let placedCount = 0;
  // Avoid recursion, because a dependency chain can be as long as the history.
  const stack: number[] = [];

  /** @returns a node on a cycle, or null after placing `root` and its ancestors */
  function place(root: number): number | null {
    if (state[root] === UNSEEN) stack.push(root);
    for (let node = stack.at(-1); node !== undefined; node = stack.at(-1)) {
      state[node] = ON_STACK;
      const edge = nextEdge[node] ?? 0;
      if (edge === offsets[node + 1]) {
        state[node] = PLACED;
        order[placedCount++] = node;
        stack.pop();
        continue;
      }
      nextEdge[node] = edge + 1;
      const predecessor = predecessors[edge] ?? 0;
      if (state[predecessor] === ON_STACK) return predecessor;
      if (state[predecessor] === UNSEEN) stack.push(predecessor);
    }
    return null;
  }

  for (const roots of [preferred, state.keys()]) {
    for (const root of roots) {
      const onCycle = place(root);
      if (onCycle !== null) return { kind: "cycle", nodes: shortestCycleThrough(graph, onCycle) };
    }
  }
  return { kind: "order", order };
}

function shortestCycleThrough(graph: PredecessorLists, node: number): readonly number[] {
  // The search normally prunes by topological position, but a cyclic graph has no topological order. Set
  // every position to 0 to disable pruning.
  const search = new AncestorSearch(graph, new Int32Array(graph.nodeCount), null);
  search.run([...graph.predecessors.subarray(graph.offsets[node], graph.offsets[node + 1])], 0, node);
  return [...search.pathFrom(node).nodes, node];
}

/** A sentinel, because a typed array cannot hold null. */
const NO_NODE = -1;

/** Breadth-first search against the direction of the edges. The result of a run is valid until the next. */
export class AncestorSearch<Label = never> {
  readonly #graph: PredecessorLists;
  readonly #positions: Int32Array;
  readonly #meter: WorkMeter | null;
  readonly #addedEdges: readonly (readonly AddedEdge<Label>[] | undefined)[];
  /** For each node, the number of the last run that reached it. */
  readonly #reachedIn: Int32Array;
  /** For each node that was reached, the next node on its path to a target, or `NO_NODE` for a target. */
  readonly #next: Int32Array;
  #runCount = 0;

  constructor(
    graph: PredecessorLists,
    positions: Int32Array,
    meter: WorkMeter | null,
    addedEdges: readonly (readonly AddedEdge<Label>[] | undefined)[] = [],
  ) {
    this.#graph = graph;
    this.#positions = positions;
    this.#meter = meter;
    this.#addedEdges = addedEdges;
    this.#reachedIn = new Int32Array(graph.nodeCount);
    this.#next = new Int32Array(graph.nodeCount);
  }

  /**
   * Returns `targets` and their ancestors, skipping nodes before `minPosition`. Stops early on reaching
   * `goal`.
   */
  run(targets: readonly number[], minPosition: number, goal: number = NO_NODE): number[] {
    const { offsets, predecessors } = this.#graph;
    const reached: number[] = [];
    let edgeCount = targets.length;
    this.#runCount++;
    for (const target of targets) this.#reach(target, NO_NODE, minPosition, reached);
    for (const node of reached) {
      if (goal !== NO_NODE && this.hasReached(goal)) break;
      const end = offsets[node + 1] ?? 0;
      for (let edge = offsets[node] ?? 0; edge < end; edge++) {
        this.#reach(predecessors[edge] ?? 0, node, minPosition, reached);
        edgeCount++;
      }
      const added = this.#addedEdges[node];
      if (added === undefined) continue;
      for (const { from } of added) this.#reach(from, node, minPosition, reached);
      edgeCount += added.length;
    }
    this.#meter?.spend(edgeCount);
    return reached;
  }

  #reach(node: number, next: number, minPosition: number, reached: number[]): void {
    if (this.hasReached(node) || (this.#positions[node] ?? 0) < minPosition) return;
    this.#reachedIn[node] = this.#runCount;
    this.#next[node] = next;
    reached.push(node);
  }

  hasReached(node: number): boolean {
    return this.#reachedIn[node] === this.#runCount;
  }

  /** Returns a shortest path from `start` to a target. The last run must have reached `start`. */
  pathFrom(start: number): Path<Label> {
    const nodes = [start];
    const labels: Label[] = [];
    let from = start;
    for (let to = this.#next[from] ?? NO_NODE; to !== NO_NODE; to = this.#next[from] ?? NO_NODE) {
      const added = this.#addedEdges[to]?.find((edge) => edge.from === from);
      if (added !== undefined && !this.#hasFixedEdge(from, to)) labels.push(added.label);
      nodes.push(to);
      from = to;
    }
    return { nodes, labels };
  }

  #hasFixedEdge(from: number, to: number): boolean {
    const { offsets, predecessors } = this.#graph;
    for (let edge = offsets[to] ?? 0; edge < (offsets[to + 1] ?? 0); edge++) {
      if (predecessors[edge] === from) return true;
    }
    return false;
  }
}

export class OrderedGraph<Label> {
  /** The position of each node in the topological order. */
  readonly positions: Int32Array;
  readonly #order: Int32Array;
  readonly #addedEdges: (AddedEdge<Label>[] | undefined)[];
  readonly #search: AncestorSearch<Label>;
  readonly #meter: WorkMeter;

  /** @param order a topological order of `graph`. This object keeps and mutates the array. */
  constructor(graph: PredecessorLists, order: Int32Array, meter: WorkMeter) {
    this.#order = order;
    this.positions = new Int32Array(order.length);
    for (let position = 0; position < order.length; position++) {
      this.positions[order[position] ?? 0] = position;
    }
    this.#addedEdges = new Array(order.length).fill(undefined);
    this.#search = new AncestorSearch(graph, this.positions, meter, this.#addedEdges);
    this.#meter = meter;
  }

  positionOf(node: number): number {
    return this.positions[node] ?? 0;
  }

  /** A shortest path from `from` to any of `targets`. */
  findPath(from: number, targets: readonly number[]): Path<Label> | null {
    this.#search.run(targets, this.positionOf(from), from);
    return this.#search.hasReached(from) ? this.#search.pathFrom(from) : null;
  }

  /**
   * Adds an edge from each of `sources` to `to`. The caller has made sure that this closes no cycle.
   *
   * @returns the nodes that moved to an earlier position, in their order
   */
  addEdges(sources: readonly number[], to: number, label: Label): readonly number[] {
    const edges = sources.map((from) => ({ from, label }));
    this.#addedEdges[to] = this.#addedEdges[to]?.concat(edges) ?? edges;

    const first = this.positionOf(to);
    const moved = this.#search.run(sources, first).sort((a, b) => this.positionOf(a) - this.positionOf(b));
    const last = this.positionOf(moved.at(-1) ?? to);
    this.#meter.spend(last - first);
    // Make room for `moved` by shifting the other nodes in the range towards `last`. Then insert `moved` at
    // `first`.
    let free = last;
    for (let position = last; position >= first; position--) {
      const node = this.#order[position] ?? 0;
      if (!this.#search.hasReached(node)) this.#place(node, free--);
    }
    for (const [offset, node] of moved.entries()) this.#place(node, first + offset);
    return moved;
  }

  removeEdges(to: number, label: Label): void {
    this.#addedEdges[to] = this.#addedEdges[to]?.filter((edge) => edge.label !== label);
  }

  #place(node: number, position: number): void {
    this.#order[position] = node;
    this.positions[node] = position;
  }
}
