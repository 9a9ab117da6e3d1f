/**
 * A candidate execution: a topological order of the dependency graph, and the version order of each key that
 * follows from it.
 *
 * It starts as the order in which the transactions completed, which in most histories is nearly right. The
 * checks repair it only where some read contradicts it. That is why they take near-linear time on valid
 * histories, although a key with n writes has n² pairs of writes to order.
 *
 * The checks are saturation.ts and search.ts. check.ts computes the initial order. Terms:
 *
 * - A version is a key's initial state, or the last write of a committed transaction to that key.
 * - A transaction has a start node and a commit node in the graph. They are one and the same node, except
 *   under snapshot isolation (dependency-graph.ts).
 * - A write is visible to a transaction that must not miss it, for example because it read another write of
 *   the same writer (saturation.ts).
 * - A guess is an order of two versions that nothing forces, and that search.ts may take back.
 */
import { countBefore } from "@gossip-glomers/trace";
import type { Transaction } from "../transaction.ts";
import type { Key, Read, Version, Write } from "./accesses.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import type { OrderedGraph, Path } from "./ordered-graph.ts";
import type { WorkMeter } from "./work-meter.ts";

/**
 * The claim that `earlier` precedes `later` in their key's version order. Each edge that we add for a
 * constraint is labelled with that constraint.
 */
export interface VersionConstraint {
  readonly earlier: Version;
  readonly later: Write;
  /**
   * Why the opposite order is impossible. Null if the constraint is a guess, or if `earlier` is the initial
   * version.
   */
  readonly reason: Refutation | null;
}

export type Refutation = CycleRefutation | CaseRefutation;

/**
 * A proof that `earlier` cannot precede `later`. That order would close a cycle, by adding an edge from the
 * end of `path` to its start. The proof justifies a `VersionConstraint` for the opposite order, with
 * `earlier` and `later` swapped.
 */
export interface CycleRefutation {
  readonly kind: "cycle";
  readonly earlier: Version;
  readonly later: Write;
  /** The read of `earlier` that creates the cycle's closing rw edge. Null if the closing edge is ww. */
  readonly read: Read | null;
  readonly path: Path<VersionConstraint>;
  /**
   * Whether `path` proves that a reader must see a write (saturation.ts). Such a path has no ww or rw edges.
   */
  readonly isVisibility: boolean;
}

/**
 * A proof that two versions cannot be ordered, with one case per order. If one of them is the initial
 * version, it must come first, so there is only one case.
 */
export interface CaseRefutation {
  readonly kind: "cases";
  readonly cases: readonly Refutation[];
}

/**
 * Invariant: between calls, each list in `#versions` is sorted by `commitPosition`, and `#ranks` holds each
 * write's index in its list. To keep that true, add edges only through `addEdges`. You may remove edges from
 * `graph` directly, because removal never reorders nodes.
 */
export class CandidateOrder {
  readonly dependencies: DependencyGraph;
  readonly graph: OrderedGraph<VersionConstraint>;
  /** For each key ID, the committed transactions' final writes, in commit order. */
  readonly #versions: readonly Write[][];
  /**
   * For each write ID, the write's index in `#versions`. Look up only writes that are in `#versions`: any
   * other write would appear to have rank 0. The `?? 0` after a lookup only satisfies the type checker.
   */
  readonly #ranks: Int32Array;
  /** The worklist of `sweep`: a stack of versions to visit or to visit again. It may have duplicates. */
  readonly #pending: Version[] = [];
  readonly #meter: WorkMeter;

  constructor(dependencies: DependencyGraph, graph: OrderedGraph<VersionConstraint>, meter: WorkMeter) {
    this.dependencies = dependencies;
    this.graph = graph;
    this.#meter = meter;
    const { readsFrom } = dependencies;
    this.#ranks = new Int32Array(readsFrom.index.writeCount);
    this.#versions = readsFrom.index.keys.map(({ writes }) => {
      const versions = writes.filter((write) => write.isFinal && readsFrom.isCommitted(write.transaction));
      versions.sort((a, b) => this.commitPosition(a.transaction) - this.commitPosition(b.transaction));
      for (const [rank, write] of versions.entries()) this.#ranks[write.id] = rank;
      return versions;
    });
  }

  startPosition(transaction: Transaction): number {
    return this.graph.positionOf(this.dependencies.startNode(transaction));
  }

  commitPosition(transaction: Transaction): number {
    return this.graph.positionOf(this.dependencies.commitNode(transaction));
  }

  /** The write that directly follows `version` in its key's current order, or undefined after the last. */
  versionAfter(version: Version): Write | undefined {
    const rank = version.kind === "initial" ? -1 : (this.#ranks[version.id] ?? 0);
    return this.#versions[version.key.id]?.[rank + 1];
  }

  /** The last version of `key` that commits before `position`. */
  versionAt(key: Key, position: number): Version {
    const versions = this.#versions[key.id] ?? [];
    const count = countBefore(versions, ({ transaction }) => this.commitPosition(transaction), position);
    return versions[count - 1] ?? key.initial;
  }

  /** The version of `key` that `writer` committed, if any. */
  versionBy(key: Key, writer: Transaction): Write | undefined {
    const version = this.versionAt(key, this.commitPosition(writer) + 1);
    return version.kind === "write" && version.transaction === writer ? version : undefined;
  }

  versionBefore(write: Write): Version {
    const rank = this.#ranks[write.id] ?? 0;
    return (rank === 0 ? undefined : this.#versions[write.key.id]?.[rank - 1]) ?? write.key.initial;
  }

  /**
   * Visits the versions of every key that has a committed write, and visits a version again whenever its
   * successor has changed or moved. It goes through the history by transaction, and finishes all repairs that
   * one transaction causes before it takes the next.
   *
   * `visit` checks a version and its readers against the later writes. It may repair the order with
   * `addEdges`, and request another visit with `revisit`. Both calls extend the worklist. If `visit` finds
   * nothing wrong, it must call neither, or the sweep would never end. Every visit is charged to the work
   * meter.
   *
   * @returns null once the worklist is empty, or else the first refutation that `visit` returns. A refutation
   *   may leave versions on the worklist, so do not sweep again after one.
   */
  sweep(visit: (version: Version) => Refutation | null): Refutation | null {
    const { readsFrom } = this.dependencies;
    for (const transaction of readsFrom.history.transactions) {
      if (!readsFrom.isCommitted(transaction)) continue;
      for (const access of readsFrom.accessesOf(transaction)) {
        if (access.kind !== "write" || !access.isFinal) continue;
        this.#pending.push(access);
        if (this.#ranks[access.id] === 0) this.#pending.push(access.key.initial);
      }
      for (let version = this.#pending.pop(); version !== undefined; version = this.#pending.pop()) {
        this.#meter.spend(1 + (version.readers?.length ?? 0));
        const refutation = visit(version);
        if (refutation !== null) return refutation;
      }
    }
    return null;
  }

  /** Puts `version` back on the worklist of the sweep that is in progress. */
  revisit(version: Version): void {
    this.#pending.push(version);
  }

  /**
   * Adds edges, and brings the version orders up to date. The caller has made sure that they close no cycle.
   */
  addEdges(sources: readonly number[], to: number, constraint: VersionConstraint): void {
    // The graph returns the moved nodes earliest first. Insertion sort needs this order. Otherwise a write
    // could stop too soon, behind another write that has not been moved yet.
    for (const node of this.graph.addEdges(sources, to, constraint)) {
      const transaction = this.dependencies.transactionAt(node);
      if (transaction === undefined) continue;
      for (const access of this.dependencies.readsFrom.accessesOf(transaction)) {
        if (access.kind === "write" && access.isFinal) this.#moveEarlier(access);
      }
    }
  }

  /** One step of insertion sort, for a write whose transaction has moved to an earlier position. */
  #moveEarlier(write: Write): void {
    const versions = this.#versions[write.key.id] ?? [];
    const position = this.commitPosition(write.transaction);
    const oldNeighbour = this.versionBefore(write);
    let neighbour = oldNeighbour;
    while (neighbour.kind === "write" && this.commitPosition(neighbour.transaction) > position) {
      const rank = this.#ranks[neighbour.id] ?? 0;
      versions[rank] = write;
      versions[rank + 1] = neighbour;
      this.#ranks[write.id] = rank;
      this.#ranks[neighbour.id] = rank + 1;
      neighbour = this.versionBefore(write);
    }
    // Revisit each version that has a new successor. When the order [a, b, c] becomes [a, c, b], revisit b
    // (`oldNeighbour`), c (`write`) and a (`neighbour`). Even if c keeps its rank, b needs another visit,
    // because c's transaction may have overtaken a reader of b.
    this.#pending.push(oldNeighbour);
    if (neighbour !== oldNeighbour) this.#pending.push(write, neighbour);
  }
}
