/**
 * The dependencies that hold in every execution of a history, as a graph whose cycles violate the guarantee.
 *
 * Each isolation level forbids cycles made of certain edge types (Adya 1999): ww for read uncommitted, ww and
 * wr for read committed, and ww, wr and rw for serializability. Snapshot isolation allows a cycle with two
 * adjacent rw edges (Cerone and Gotsman 2016). To express that, it splits each transaction into a start node
 * and a commit node. An rw edge leads from a start to a commit, and every other edge from a commit to a
 * start.
 */
import type { Transaction } from "../transaction.ts";
import type { Read, Write } from "./accesses.ts";
import { type Guarantee, invocationIndex } from "./guarantee.ts";
import { PredecessorLists } from "./ordered-graph.ts";
import type { ReadsFrom } from "./reads-from.ts";
import type { DataDependency } from "./violation.ts";

export type DependencyVisitor = (type: DataDependency["type"], from: Read | Write, to: Read | Write) => void;

/** Calls `visit` for each data dependency that ends at `transaction`. */
export type DependencySource = (transaction: Transaction, visit: DependencyVisitor) => void;

export class DependencyGraph {
  readonly readsFrom: ReadsFrom;
  readonly guarantee: Guarantee;
  /** The transactions that are known to have committed, in the order of their completions. */
  readonly completed: readonly Transaction[];
  readonly #nodesPerTransaction: number;

  constructor(readsFrom: ReadsFrom, guarantee: Guarantee) {
    this.readsFrom = readsFrom;
    this.guarantee = guarantee;
    this.completed = readsFrom.history.transactions
      .filter(({ status }) => status === "ok")
      .sort((a, b) => a.completion.index - b.completion.index);
    this.#nodesPerTransaction = guarantee.level === "snapshot-isolation" ? 2 : 1;
  }

  startNode({ id }: Transaction): number {
    return id * this.#nodesPerTransaction;
  }

  commitNode({ id }: Transaction): number {
    return (id + 1) * this.#nodesPerTransaction - 1;
  }

  /** Undefined for the nodes that stand for points in time. */
  transactionAt(node: number): Transaction | undefined {
    return this.readsFrom.history.transactions[Math.floor(node / this.#nodesPerTransaction)];
  }

  /** The dependencies that constrain the commit order at this isolation level. */
  readonly knownDependencies: DependencySource = (transaction, visit) => {
    const { level } = this.guarantee;
    const hasWr = level !== "read-uncommitted";
    const hasRw = level === "snapshot-isolation" || level === "serializable";
    for (const access of this.readsFrom.accessesOf(transaction)) {
      if (access.kind === "read") {
        if (hasWr && access.source?.kind === "write") visit("wr", access.source, access);
        continue;
      }
      const { predecessor } = access;
      if (predecessor === null) continue;
      if (predecessor.kind === "write" && predecessor.transaction !== transaction) {
        visit("ww", predecessor, access);
      }
      // Add rw edges for only one successor, to avoid a quadratic number of edges. The search adds others as
      // needed.
      if (!hasRw || predecessor.successor !== access || predecessor.readers === null) continue;
      for (const read of predecessor.readers) {
        if (read.transaction !== transaction) visit("rw", read, access);
      }
    }
  };

  /** Visits the writes that a transaction observed. Reading a list observes every append in that list. */
  readonly observedWrites: DependencySource = (transaction, visit) => {
    const isList = this.readsFrom.history.dataType === "list";
    for (const access of this.readsFrom.accessesOf(transaction)) {
      if (access.kind !== "read") continue;
      for (let seen = access.source; seen?.kind === "write"; seen = isList ? seen.predecessor : null) {
        visit("wr", seen, access);
      }
    }
  };

  /**
   * Builds a graph from `dependencies`. Adds process or real-time edges if the guarantee requires that order.
   */
  build(dependencies: DependencySource): PredecessorLists {
    const { transactions } = this.readsFrom.history;
    const { order } = this.guarantee;
    const firstTimeNode = transactions.length * this.#nodesPerTransaction;
    const graph = new PredecessorLists(firstTimeNode + (order === "realtime" ? transactions.length : 0));
    const isSplit = this.#nodesPerTransaction === 2;
    const timeline = new Timeline(this.completed);
    const lastOfProcess = new Map<number, Transaction>();

    // If transactions are split, rw edges end at the commit node. All other edges end at the start node.
    const addToStart: DependencyVisitor = (type, from) => {
      if (type !== "rw" || !isSplit) graph.addPredecessor(this.commitNode(from.transaction));
    };
    const addToCommit: DependencyVisitor = (type, from) => {
      if (type === "rw") graph.addPredecessor(this.startNode(from.transaction));
    };
    for (const transaction of transactions) {
      const isCommitted = this.readsFrom.isCommitted(transaction);
      if (isCommitted && order === "realtime") {
        const point = timeline.pointBefore(transaction);
        if (point !== null) graph.addPredecessor(firstTimeNode + point);
      }
      if (isCommitted && order === "process") {
        const previous = lastOfProcess.get(transaction.process);
        if (previous !== undefined && previous.completion.index < invocationIndex(transaction)) {
          graph.addPredecessor(this.commitNode(previous));
        }
        if (transaction.status === "ok") lastOfProcess.set(transaction.process, transaction);
      }
      if (isCommitted) dependencies(transaction, addToStart);
      const start = graph.endNode();
      if (!isSplit) continue;
      graph.addPredecessor(start);
      if (isCommitted) dependencies(transaction, addToCommit);
      graph.endNode();
    }

    this.#addTimeNodes(graph, timeline, firstTimeNode);
    return graph;
  }

  /**
   * Adds a node for each point in time. Its predecessors are the previous point, and the commits since then.
   */
  #addTimeNodes(graph: PredecessorLists, timeline: Timeline, firstTimeNode: number): void {
    let linkedCount = 0;
    for (const [point, completedCount] of timeline.completedCounts.entries()) {
      if (point > 0) graph.addPredecessor(firstTimeNode + point - 1);
      for (const transaction of this.completed.slice(linkedCount, completedCount)) {
        graph.addPredecessor(this.commitNode(transaction));
      }
      linkedCount = completedCount;
      graph.endNode();
    }
  }
}

/**
 * Represents real-time order with a linear number of edges, using a chain of points in time. Each transaction
 * has an edge from the last point before its invocation, and an edge to the first point after its completion.
 */
class Timeline {
  /** For each point, how many transactions had completed by then. */
  readonly completedCounts: number[] = [];
  readonly #completed: readonly Transaction[];

  constructor(completed: readonly Transaction[]) {
    this.#completed = completed;
  }

  /**
   * Returns the last point before the transaction's invocation, or null if nothing had completed yet. Pass
   * transactions in invocation order.
   */
  pointBefore(transaction: Transaction): number | null {
    const invokedAt = invocationIndex(transaction);
    if (invokedAt === Number.NEGATIVE_INFINITY) return null;
    const countAtLastPoint = this.completedCounts.at(-1) ?? 0;
    let count = countAtLastPoint;
    while ((this.#completed[count]?.completion.index ?? invokedAt) < invokedAt) count++;
    if (count > countAtLastPoint) this.completedCounts.push(count);
    return count === 0 ? null : this.completedCounts.length - 1;
  }
}
