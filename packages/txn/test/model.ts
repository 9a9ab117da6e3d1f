/**
 * The README's "Guarantees", as a model that checks one transaction at a time. It knows nothing of timestamps
 * or gossip. It is told which commits a transaction saw, and decides whether its reads are allowed.
 */
import assert from "node:assert/strict";
import type { Json } from "@gossip-glomers/protocol";
import type { Txn } from "./scenario.ts";

/** A transaction that wrote. Its ID is its index in the order of real time. */
interface Commit {
  readonly id: number;
  /** The last value that it wrote to each key, by the key's JSON. */
  readonly writes: ReadonlyMap<string, Json>;
  /** The IDs of the commits that it saw. */
  readonly causes: ReadonlySet<number>;
}

export class Model {
  readonly #commits: Commit[] = [];
  /** The IDs of the commits that each node must show from now on, until it loses its disk. */
  readonly #dueByNode = new Map<string, ReadonlySet<number>>();
  /** Has "3>5" once a read has preferred commit 3 to commit 5. */
  readonly #preferences = new Set<string>();
  #haveClocksAgreed = true;

  get commitCount(): number {
    return this.#commits.length;
  }

  /**
   * Clears the commits that the node must show. Those commits may now be lost, unless another node must show
   * them. A restart that keeps the disk changes nothing in this model.
   */
  loseDisk(nodeId: string): void {
    this.#dueByNode.delete(nodeId);
  }

  skewClocks(): void {
    this.#haveClocksAgreed = false;
  }

  /** Convergence: after a time without faults, every node shows the commits that any node had. */
  spread(nodeIds: readonly string[]): void {
    const all = new Set([...this.#dueByNode.values()].flatMap((ids) => [...ids]));
    for (const nodeId of nodeIds) this.#dueByNode.set(nodeId, all);
  }

  /** Checks a transaction's results, given the IDs of the commits that it saw, and records its writes. */
  execute(nodeId: string, txn: Txn, results: readonly (readonly Json[])[], seen: ReadonlySet<number>): void {
    this.#checkCausalConsistency(nodeId, seen);
    assert.equal(results.length, txn.length, "each operation has one result");
    const writes = new Map<string, Json>();
    for (const [index, [operation, key, written]] of txn.entries()) {
      const name = JSON.stringify(key);
      const value = results[index]?.[2] ?? null;
      assert.deepEqual(results[index], [operation, key, operation === "w" ? written : value]);
      if (operation === "w") writes.set(name, written);
      else if (writes.has(name)) assert.deepEqual(value, writes.get(name));
      else this.#checkRead(name, value, seen);
    }

    const due = new Set(seen);
    if (writes.size > 0) {
      const id = this.#commits.length;
      this.#commits.push({ id, writes, causes: seen });
      due.add(id);
    }
    this.#dueByNode.set(nodeId, due);
  }

  #checkCausalConsistency(nodeId: string, seen: ReadonlySet<number>): void {
    for (const id of this.#dueByNode.get(nodeId) ?? []) {
      assert(seen.has(id), `${nodeId} must show commit ${id}, which it had, or which has had time to spread`);
    }
    for (const id of seen) {
      const missing = [...(this.#commits[id]?.causes ?? [])].filter((cause) => !seen.has(cause));
      assert(missing.length === 0, `${nodeId} shows commit ${id} without its causes ${missing}`);
    }
  }

  /**
   * Rules out dirty and fractured reads. A read must return the final value that the latest visible commit
   * wrote to the key.
   */
  #checkRead(name: string, value: Json, seen: ReadonlySet<number>): void {
    const writers = this.#commits.filter(({ id, writes }) => seen.has(id) && writes.has(name));
    const text = JSON.stringify(value);
    if (writers.length === 0) {
      assert(value === null, `key ${name} is ${text}, but no visible commit wrote it`);
      return;
    }
    const [winner, ...alike] = writers.filter(
      (commit) =>
        JSON.stringify(commit.writes.get(name)) === text &&
        !writers.some((rival) => this.#mustBeat(rival, commit)),
    );
    assert(winner !== undefined, `key ${name} is ${text}, which is not its last visible write`);
    // If several commits wrote this value, the read does not tell which of them won.
    if (alike.length > 0) return;
    for (const loser of writers) {
      if (loser !== winner) this.#preferences.add(`${winner.id}>${loser.id}`);
    }
  }

  /**
   * Whether `rival` must win over `commit`. A commit wins over every commit that it saw. Otherwise the clocks
   * decide, and all nodes and keys must agree on the order.
   */
  #mustBeat(rival: Commit, commit: Commit): boolean {
    if (this.#haveClocksAgreed) return rival.id > commit.id;
    return rival.causes.has(commit.id) || this.#preferences.has(`${rival.id}>${commit.id}`);
  }
}
